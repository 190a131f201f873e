//! The forms for a new object and for a new name. The API server's refusal appears in the form.

use super::{Editor, defaults, object_title};
use crate::cluster::{ObjectId, Source};
use crate::lenses::deletion::model::{
    Change, CustomDraft, Draft, KindDraft, MenuAction, Rejection, kind_choices, owner_of,
};
use crate::ui::use_lang;
use kubeloupe_engine::document::initial::ObjectField;
use kubeloupe_figures::picture::Rect;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const KIND: usize = 0;
const API_VERSION: usize = 1;
const RESOURCE: usize = 2;
const NAME: usize = 3;
const NAMESPACE: usize = 4;
const NODE: usize = 5;

/// The content of the form for a new object.
struct Fields {
    /// What the user has typed, or else the default.
    texts: [String; 6],
    /// A namespace or a node does not apply to every kind.
    applies: [bool; 6],
    draft: Draft,
}

impl Fields {
    fn new(
        source: &Source,
        typed: &[Option<String>; 6],
        owner: Option<ObjectId>,
        selected: Option<ObjectId>,
    ) -> Self {
        let kind = typed[KIND].as_deref().unwrap_or_default().trim();
        let known = defaults::draft(source, kind, owner, selected).filter(|_| !kind.is_empty());
        let namespace = known.as_ref().map_or(
            defaults::namespace(&source.catalog, owner.or(selected)),
            |draft| &draft.namespace,
        );
        let initial = [
            String::new(),
            "example.com/v1".to_owned(),
            kubeloupe_formats::dump::internal::guess_plural(kind),
            match &known {
                Some(draft) => draft.name.clone(),
                None if kind.is_empty() => String::new(),
                None => defaults::name(&source.catalog, kind, namespace, owner),
            },
            namespace.to_owned(),
            known.as_ref().map(|draft| draft.node.clone()).unwrap_or_default(),
        ];
        let applies = std::array::from_fn(|index| index <= NAME || !initial[index].is_empty());
        let texts: [String; 6] =
            std::array::from_fn(|index| typed[index].as_ref().unwrap_or(&initial[index]).clone());
        let value = |index: usize| if applies[index] { texts[index].trim() } else { "" }.to_owned();
        let custom = || {
            KindDraft::Custom(CustomDraft {
                api_version: value(API_VERSION),
                kind: kind.to_owned(),
                resource: value(RESOURCE),
                namespaced: !value(NAMESPACE).is_empty(),
            })
        };
        let draft = Draft {
            kind: known.map_or_else(custom, |draft| draft.kind),
            namespace: value(NAMESPACE),
            name: value(NAME),
            node: value(NODE),
            owner: owner.map(|owner| owner_of(source, owner)),
            makes_namespace: true,
        };
        Fields {
            texts,
            applies,
            draft,
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct NewObjectProps {
    pub editor: Editor,
    pub source: Rc<Source>,
    pub owner: Option<ObjectId>,
}

/// Each field shows its default until the user types. A kind that the cluster does not serve becomes a custom kind.
#[component]
pub fn NewObjectForm(
    &NewObjectProps {
        ref editor,
        ref source,
        owner,
    }: &NewObjectProps,
) -> Html {
    let (lang, error) = (use_lang(), use_state_eq(|| None::<String>));
    // A key can submit the form before the previous ones have been rendered.
    let (typed, update) = (use_mut_ref(<[Option<String>; 6]>::default), use_force_update());
    let kinds = use_memo(source.clone(), |source| kind_choices(&source.cluster, ""));
    let selected = editor.stores.workspace.selected();
    let Fields {
        texts,
        applies,
        draft,
    } = Fields::new(source, &typed.borrow(), owner, selected);
    let is_custom = matches!(draft.kind, KindDraft::Custom(_)) && !texts[KIND].trim().is_empty();
    let (setter, latest, cluster) = (error.setter(), typed.clone(), source.clone());
    let onsubmit = editor.callback(move |editor, event: SubmitEvent| {
        event.prevent_default();
        let draft = Fields::new(&cluster, &latest.borrow(), owner, selected).draft;
        match editor.create(draft) {
            Ok(()) => editor.close(),
            Err(rejection) => setter.set(Some(short_message(&rejection, lang))),
        }
    });
    let field = |index: usize, label: &str, hint: Option<&str>| {
        let (typed, error, update) = (typed.clone(), error.setter(), update.clone());
        let oninput = move |event: InputEvent| {
            typed.borrow_mut()[index] = Some(event.target_unchecked_into::<HtmlInputElement>().value());
            update.force_update();
            error.set(None);
        };
        let is_kind = index == KIND;
        html! {
            <div key={index}>
                <label>{label}<input type="text" spellcheck="false" autocapitalize="off" value={texts[index].clone()} list={is_kind.then_some("new-object-kinds")} data-autofocus={is_kind.then_some("")} {oninput} /></label>
                if let Some(hint) = hint {
                    <small>{hint}</small>
                }
            </div>
        }
    };
    let title = owner.map_or(tr!(lang, editor_add).to_owned(), |id| {
        tr!(lang, editor_dependent_of, object = object_title(source, id))
    });
    html! {
        <>
            <h2>{title}</h2>
            <form class="new-object" autocomplete="off" {onsubmit}>
                {field(KIND, tr!(lang, editor_kind), Some(tr!(lang, editor_kind_about)))}
                <datalist id="new-object-kinds">
                    for choice in kinds.iter() {
                        <option value={choice.kind.clone()} />
                    }
                </datalist>
                if is_custom {
                    {field(API_VERSION, "apiVersion", None)}
                    {field(RESOURCE, tr!(lang, editor_resource), None)}
                }
                {field(NAME, tr!(lang, editor_name), None)}
                if applies[NAMESPACE] {
                    {field(NAMESPACE, tr!(lang, editor_namespace), is_custom.then_some(tr!(lang, editor_namespace_about)))}
                }
                if applies[NODE] {
                    {field(NODE, tr!(lang, editor_node), Some(tr!(lang, editor_node_about)))}
                }
                {error_message(&error)}
                {form_buttons(editor, lang)}
            </form>
        </>
    }
}

#[derive(Properties, PartialEq)]
pub struct RenameProps {
    pub editor: Editor,
    pub source: Rc<Source>,
    pub id: ObjectId,
    pub anchor: Rect,
}

/// A text field on top of the object's box.
#[component]
pub fn RenameForm(
    &RenameProps {
        ref editor,
        ref source,
        id,
        anchor,
    }: &RenameProps,
) -> Html {
    let (lang, input, error) = (use_lang(), use_node_ref(), use_state_eq(|| None::<String>));
    let name = source.catalog.name_of(id).to_owned();
    use_effect_with((input.clone(), name.clone()), |(input, name)| {
        if let Some(input) = input.cast::<HtmlInputElement>() {
            input.set_value(name);
            // Focusing fails only for an element that has left the page.
            let _ = input.focus();
            input.select();
        }
    });
    let (field, setter) = (input.clone(), error.setter());
    let onsubmit = editor.callback(move |editor, event: SubmitEvent| {
        event.prevent_default();
        let typed = field
            .cast::<HtmlInputElement>()
            .map(|input| input.value().trim().to_owned());
        let action = typed
            .filter(|typed| *typed != name)
            .map(|typed| MenuAction::Change(id, Change::Name(typed)));
        match action.map_or(Ok(()), |action| editor.stores.perform(&action)) {
            Ok(()) => {
                editor.close();
                editor.focus(id);
            }
            Err(rejection) => setter.set(Some(short_message(&rejection, lang))),
        }
    });
    let onkeydown = editor.callback(move |editor, event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            editor.close();
            editor.focus(id);
        }
    });
    html! {
        <form class="rename" autocomplete="off" ~style={format!("--x:{}px;--y:{}px", anchor.x, anchor.y)} {onsubmit} {onkeydown}>
            <input ref={input} type="text" spellcheck="false" autocapitalize="off" aria-label={tr!(lang, editor_name)} />
            <button type="submit" class="primary">{tr!(lang, menu_rename)}</button>
            {error_message(&error)}
        </form>
    }
}

/// One line in place of the API server's message about an invalid name, which quotes a regular expression.
pub fn short_message(rejection: &Rejection, lang: Lang) -> String {
    let message = rejection.reason.message(lang);
    match rejection
        .field
        .filter(|_| message.contains("regex used for validation"))
    {
        Some(ObjectField::Name | ObjectField::Namespace) => tr!(lang, invalid_name).to_owned(),
        Some(ObjectField::Finalizers) => tr!(lang, invalid_finalizer_name).to_owned(),
        _ => message,
    }
}

pub(super) fn form_buttons(editor: &Editor, lang: Lang) -> Html {
    html! {
        <p class="actions">
            <button type="submit" class="primary">{tr!(lang, editor_submit)}</button>
            <button type="button" class="ghost" onclick={editor.on_close().reform(drop)}>{tr!(lang, app_cancel)}</button>
        </p>
    }
}

pub(super) fn error_message(error: &Option<String>) -> Html {
    html! {
        if let Some(error) = error {
            <p class="form-error" role="alert">{error}</p>
        }
    }
}
