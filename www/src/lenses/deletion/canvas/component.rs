use super::Surface;
use super::input::{Gesture, ZOOM_STEP};
use crate::cluster::{Mark, ObjectId, Outcomes, Source};
use crate::graph::{
    Expansion, Graph, MAX_BOXES, Node, Playback, Scene, Styles, Styling, namespaces_of_question,
};
use crate::hooks::use_size;
use crate::lenses::deletion::model::Frame;
use crate::lenses::deletion::state::{DeletionStores, use_deletion, use_forecast};
use crate::ui::{Icon, Shape, use_job, use_lang};
use gloo_events::{EventListener, EventListenerOptions};
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_figures::picture::Rect;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub surface: Surface,
    pub source: Rc<Source>,
    /// The objects whose relatives are shown. It is empty for the whole cluster.
    pub focus: Vec<ObjectId>,
    pub selected: Option<ObjectId>,
    pub outcomes: Option<Rc<Outcomes>>,
    pub frame: Option<Rc<Frame>>,
    /// Receives an object and its place in the stage.
    pub on_activate: Callback<(ObjectId, Rect)>,
    pub on_dismiss: Callback<()>,
}

#[derive(Clone, PartialEq, Default)]
struct Request {
    expansion: Expansion,
    /// An object whose groups are expanded, and to which the camera moves.
    reveal: Option<ObjectId>,
    /// The group that was toggled.
    anchor: Option<Node>,
}

/// A scene with the inputs that it was laid out for.
struct Layout {
    source: Rc<Source>,
    request: Request,
    scene: Rc<Scene>,
}

#[component]
pub fn Canvas(props: &Props) -> Html {
    let (lang, stores, surface) = (use_lang(), use_deletion(), &props.surface);
    let forecast = use_forecast();
    let namespaces = use_memo((), |()| {
        let subjects = forecast.targets.iter().copied().chain(props.selected);
        let subjects: Vec<_> = subjects.filter(|_| props.focus.is_empty()).collect();
        namespaces_of_question(&props.source.catalog, &subjects, props.outcomes.as_deref())
    });
    let request = use_state_eq(|| Request {
        expansion: (*namespaces).clone().map(Expansion::Only).unwrap_or_default(),
        ..Request::default()
    });
    let layout = use_state(|| None::<Layout>);
    let announcement = use_state_eq(String::new);
    use_surface(surface);
    let (setter, focus) = (layout.setter(), props.focus.clone());
    use_job(
        (props.source.clone(), (*request).clone(), lang),
        async move |(source, request, lang), mut job| {
            let graph = Graph::new(&source, &focus, &request.expansion, request.reveal);
            job.checkpoint().await?;
            let scene = Rc::new(
                job.run(Scene::new(graph, &source, lang, &mut WorkBudget::default()))
                    .await?,
            );
            setter.set(Some(Layout {
                source,
                request,
                scene,
            }));
            Some(())
        },
    );
    // The ids in a scene of an earlier source can mean other objects.
    let current = layout.as_ref().filter(|layout| layout.source == props.source);
    let scene = current.map(|layout| layout.scene.clone());
    let (identity, anchor) = (
        scene.as_ref().map(Rc::as_ptr),
        current.and_then(|layout| layout.request.anchor),
    );
    use_effect_with((identity, props.outcomes.clone(), props.frame.clone()), {
        let (surface, scene, source) = (surface.clone(), scene.clone(), props.source.clone());
        move |(_, outcomes, frame): &(_, Option<Rc<Outcomes>>, Option<Rc<Frame>>)| {
            let Some(scene) = scene else { return };
            if let Some(styles) = styles(
                &stores,
                lang,
                &source,
                &scene,
                outcomes.as_deref(),
                frame.as_deref(),
            )
            .map(Rc::new)
            {
                surface.update(&mut |state| {
                    state.styles = styles.clone();
                    if !Rc::ptr_eq(&state.scene, &scene) {
                        state.show(scene.clone(), anchor);
                    }
                });
            }
        }
    });
    // The namespaces that a cluster-scoped object affects say more than the list that it is in.
    let is_cluster_scoped = |id: &ObjectId| props.source.catalog.namespace_of(*id).is_empty();
    let unrevealed = props
        .selected
        .filter(|id| namespaces.is_some() && is_cluster_scoped(id));
    use_selection_in_view(
        surface,
        scene.clone(),
        props.selected,
        unrevealed,
        request.setter(),
    );

    let on_gesture = {
        let (surface, request, announcement) = (surface.clone(), request.setter(), announcement.setter());
        let (on_activate, on_dismiss, is_current) = (
            props.on_activate.clone(),
            props.on_dismiss.clone(),
            current.is_some(),
        );
        Callback::from(move |gesture: Option<Gesture>| match gesture {
            Some(Gesture::Move(index)) => {
                let state = surface.state();
                let text = describe(lang, &state.scene, &state.styles, index);
                drop(state);
                announcement.set(text);
            }
            Some(Gesture::Activate(node)) if is_current => {
                surface.update(&mut |state| state.cursor = Some(node));
                let (scene, rect) = {
                    let state = surface.state();
                    (state.scene.clone(), state.screen_rect(node))
                };
                match node {
                    Node::Object(id) => on_activate.emit((id, rect.unwrap_or_default())),
                    Node::Group(group) => request.set(Request {
                        expansion: Expansion::Only(&scene.graph.expanded ^ &[group].into()),
                        reveal: None,
                        anchor: Some(node),
                    }),
                }
            }
            Some(Gesture::Dismiss) => on_dismiss.emit(()),
            Some(Gesture::Activate(_)) | None => {}
        })
    };
    let (for_pointer, for_keys, for_colours) = (surface.clone(), surface.clone(), surface.clone());
    let on_pointer = on_gesture.reform(move |event: PointerEvent| for_pointer.on_pointer(&event));
    let onkeydown = on_gesture.reform(move |event: KeyboardEvent| for_keys.on_key(&event));
    // The style sheet gives the canvas a colour transition, which ends after any change of theme.
    let ontransitionend = move |_| for_colours.update(&mut |state| state.palette = None);
    let button = |label: &'static str, shape, zoom: Option<f64>, expansion: Option<Expansion>| {
        let (surface, request) = (surface.clone(), request.setter());
        let onclick = move |_| {
            surface.update(&mut |state| match zoom {
                Some(factor) => state.zoom(factor, None),
                None => state.camera = None,
            });
            if let Some(expansion) = expansion.clone() {
                request.set(Request {
                    expansion,
                    ..Request::default()
                });
            }
        };
        html! { <button type="button" aria-label={label} title={label} {onclick}><Icon {shape} /></button> }
    };
    let graph = layout.as_ref().map(|layout| &layout.scene.graph);
    let (boxes, edges) = graph.map_or((0, 0), |graph| (graph.boxes.len(), graph.edges.len()));
    let busy = current.is_none_or(|layout| layout.request != *request);
    html! {
        <div class="graph-canvas" data-boxes={boxes.to_string()} aria-busy={busy.to_string()}>
            <canvas
                ref={&surface.canvas} tabindex="0" role="application" aria-describedby="graph-keys"
                aria-label={tr!(lang, graph_about, objects = boxes, references = edges)}
                onpointerdown={&on_pointer} onpointermove={&on_pointer} onpointerup={&on_pointer} onpointercancel={on_pointer}
                {onkeydown} {ontransitionend}
            ></canvas>
            <p id="graph-keys" class="unseen">{tr!(lang, graph_keys)}</p>
            <p class="unseen" aria-live="polite">{&*announcement}</p>
            if busy {
                <p class="stage-notice delayed">{tr!(lang, graph_arranging)}</p>
            } else if graph.is_some_and(|graph| graph.truncated) {
                <p class="stage-notice">{tr!(lang, graph_full, limit = MAX_BOXES)}</p>
            }
            <div class="graph-buttons">
                {button(tr!(lang, graph_expand_all), Shape::Unfold, None, Some(Expansion::All))}
                {button(tr!(lang, graph_collapse_all), Shape::FoldAll, None, Some(Expansion::Only([].into())))}
                {button(tr!(lang, graph_zoom_in), Shape::Plus, Some(ZOOM_STEP), None)}
                {button(tr!(lang, graph_zoom_out), Shape::Minus, Some(1.0 / ZOOM_STEP), None)}
                {button(tr!(lang, graph_zoom_fit), Shape::Fit, None, None)}
            </div>
        </div>
    }
}

/// Gives the surface its size, wheel and touch events, and empties it on unmount.
#[hook]
fn use_surface(surface: &Surface) {
    let size = use_size(surface.canvas.clone());
    use_effect_with((surface.clone(), size), |(surface, size)| {
        surface.update(&mut |state| state.screen = *size)
    });
    use_effect_with(surface.clone(), |surface| {
        let [surface, wheel, touch] = [(); 3].map(|()| surface.clone());
        // Yew's wheel and touch listeners are passive, and could not prevent the default action.
        let listeners = surface.canvas.get().map(|canvas| {
            let options = EventListenerOptions::enable_prevent_default();
            [
                EventListener::new_with_options(&canvas, "wheel", options, move |event| {
                    wheel.on_wheel(event.unchecked_ref())
                }),
                EventListener::new_with_options(&canvas, "touchmove", options, move |event| {
                    touch.on_touch_move(event)
                }),
            ]
        });
        move || {
            drop(listeners);
            surface.clear();
        }
    });
}

/// Expands the groups around an object that was selected elsewhere, and moves the camera to it. `unrevealed` is a
/// selection that the first picture leaves in its group.
#[hook]
fn use_selection_in_view(
    surface: &Surface,
    scene: Option<Rc<Scene>>,
    selected: Option<ObjectId>,
    unrevealed: Option<ObjectId>,
    request: UseStateSetter<Request>,
) {
    let (surface, handled) = (surface.clone(), use_mut_ref(|| unrevealed.map(Some)));
    use_effect_with((scene.as_ref().map(Rc::as_ptr), selected), move |_| {
        let Some(scene) = scene.filter(|scene| Rc::ptr_eq(scene, &surface.state().scene)) else {
            return;
        };
        if *handled.borrow() == Some(selected) {
            return;
        }
        let node = selected.map(Node::Object);
        let index = node.and_then(|node| scene.graph.index_of(node));
        if index.is_none() && selected.and_then(|id| scene.graph.box_of(id)).is_some() {
            return request.set(Request {
                expansion: Expansion::Only(scene.graph.expanded.clone()),
                reveal: selected,
                anchor: None,
            });
        }
        // The first picture is shown whole.
        let is_first = handled.replace(Some(selected)).is_none();
        surface.update(&mut |state| match index {
            Some(index) if state.cursor != node && !is_first => state.move_to(index),
            _ => state.cursor = node,
        });
    });
}

/// Returns `None` while the simulation is ahead of the source.
fn styles(
    stores: &DeletionStores,
    lang: Lang,
    source: &Source,
    scene: &Scene,
    outcomes: Option<&Outcomes>,
    frame: Option<&Frame>,
) -> Option<Styles> {
    let playback = match frame.filter(|frame| frame.position > 0) {
        None => None,
        Some(frame) => Some(Playback {
            position: frame.position,
            effects: &frame.effects,
            edges: &frame.edges,
            changed: stores.playback.with_run(|run| run.log().objects().collect())?,
        }),
    };
    stores.workspace.with_world(|world| {
        let styling = Styling {
            catalog: &source.catalog,
            world,
            state: &|id| stores.workspace.status(id),
            forecast: outcomes.filter(|_| playback.is_none()),
            playback,
            lang,
        };
        styling.styles(scene)
    })
}

/// A box in words, for screen readers.
fn describe(lang: Lang, scene: &Scene, styles: &Styles, index: usize) -> String {
    let (item, label, style) = (
        &scene.graph.boxes[index],
        &scene.labels[index],
        &styles.boxes[index],
    );
    let mut parts = vec![format!("{} {}", label.kind, label.name)];
    parts.extend(
        match item.node {
            Node::Group(_) if item.expanded => Some(tr!(lang, graph_group_expanded)),
            Node::Group(_) => Some(tr!(lang, graph_group_collapsed)),
            Node::Object(_) => (style.node.tag)
                .or(style.outcome_labels(lang).next().map(|(label, _)| label))
                .or((style.mark != Mark::Untouched).then(|| style.mark.label(lang))),
        }
        .map(str::to_owned),
    );
    parts.extend(style.node.rows.iter().map(|row| row.text().to_owned()));
    if matches!(item.node, Node::Group(_)) {
        parts.extend(
            style
                .outcome_labels(lang)
                .map(|(label, count)| format!("{count} {label}")),
        );
    }
    parts.join(lang.comma())
}
