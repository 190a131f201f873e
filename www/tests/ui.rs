//! Renders the shared components in a browser. They are compiled without the rest of the app, which is much faster.
#![allow(dead_code, unused_imports, unreachable_pub, reason = "the app uses the rest")]

#[macro_use]
extern crate kubeloupe_formats;

#[path = "../src/ui/mod.rs"]
mod ui;

mod messages {
    use kubeloupe_formats::catalogue::Catalogue;
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

use gloo_timers::future::TimeoutFuture;
use kubeloupe_core::object::Time;
use std::cell::RefCell;
use std::rc::Rc;
use ui::chart::*;
use ui::*;
use wasm_bindgen::JsCast;
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};
use web_sys::{Element, HtmlElement, HtmlSelectElement};
use yew::html::ChildrenProps;
use yew::prelude::*;

wasm_bindgen_test_configure!(run_in_browser);

#[component]
fn Root(props: &ChildrenProps) -> Html {
    props.children.clone()
}

struct Page(Element, yew::AppHandle<Root>);

impl Page {
    async fn new(children: Html) -> Self {
        let document = web_sys::window().unwrap().document().unwrap();
        let root = document.create_element("div").unwrap();
        document.body().unwrap().append_child(&root).unwrap();
        let app = yew::Renderer::with_root_and_props(root.clone(), ChildrenProps { children }).render();
        yew::scheduler::flush().await;
        Page(root, app)
    }

    async fn update(&mut self, children: Html) {
        self.1.update(ChildrenProps { children });
        yew::scheduler::flush().await;
    }

    fn get(&self, selector: &str) -> HtmlElement {
        self.0
            .query_selector(selector)
            .unwrap()
            .expect(selector)
            .unchecked_into()
    }
}

fn spy<T: 'static>() -> (Rc<RefCell<Vec<T>>>, Callback<T>) {
    let calls = Rc::new(RefCell::new(Vec::new()));
    (
        calls.clone(),
        Callback::from(move |value| calls.borrow_mut().push(value)),
    )
}

#[wasm_bindgen_test]
async fn chart_shows_the_value_at_the_cursor_and_labels_as_text() {
    let series = vec![Series::steps("<i>a</i>", "ink", [(0.0, 1.0), (0.5, 7.0)])];
    let plots = vec![Plot {
        id: "pods",
        title: "Pods",
        unit: Unit::Count,
        series,
    }];
    let data = Rc::new(ChartData {
        plots,
        ..ChartData::default()
    });
    let chart = |cursor: f64| html! { <Charts data={data.clone()} label="Charts" {cursor} time_at={|_| String::new()} on_seek={|_| ()} /> };
    let mut page = Page::new(chart(0.25)).await;
    assert_eq!(page.get(".series").text_content().unwrap(), "<i>a</i> 1");
    page.update(chart(0.75)).await;
    assert_eq!(page.get(".series b").inner_text(), "7");
}

#[wasm_bindgen_test]
async fn segments_have_one_tab_stop_and_report_a_click() {
    let (calls, on_choose) = spy();
    let choices = vec![Segment::word("a"), Segment::word("b")];
    let page = Page::new(html! { <Segments label="Letter" {choices} chosen={1} {on_choose} /> }).await;
    assert_eq!(page.get("[tabindex='0'][aria-checked=true]").inner_text(), "b");
    page.get("[tabindex='-1']").click();
    assert_eq!(calls.take(), [0]);
}

#[wasm_bindgen_test]
async fn select_follows_its_value() {
    let select = |value: &'static str| html! { <Select {value} on_change={|_| ()}><option>{"a"}</option><option>{"b"}</option></Select> };
    let mut page = Page::new(select("a")).await;
    page.update(select("b")).await;
    assert_eq!(
        page.get("select").unchecked_into::<HtmlSelectElement>().value(),
        "b"
    );
}

#[wasm_bindgen_test]
async fn progress_shows_its_fraction_and_can_be_cancelled() {
    let (calls, on_cancel) = spy();
    let page =
        Page::new(html! { <Progress label={"Reading".to_owned()} fraction={Some((1, 4))} {on_cancel} /> })
            .await;
    assert_eq!(page.get("progress").get_attribute("max").unwrap(), "4");
    page.get("button").click();
    assert_eq!(calls.take().len(), 1);
}
