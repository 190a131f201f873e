use crate::store::use_stores;
use crate::ui::use_lang;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The id of a built-in lesson, which a fragment such as `#case-spread` can follow.
    pub lesson: Option<&'static str>,
    #[prop_or_default]
    pub in_menu: bool,
}

/// A link to a lesson's article, or to the lesson if the site has no pages. It opens another tab, because leaving the
/// page would lose the user's manifests. An element has no course, so it shows nothing.
#[component]
pub fn ArticleLink(&Props { lesson, in_menu }: &Props) -> Html {
    let (lang, is_page) = (use_lang(), use_stores().host().is_page());
    let Some(lesson) = lesson.filter(|_| is_page) else {
        return Html::default();
    };
    let (lesson, fragment) = lesson.split_at(lesson.find('#').unwrap_or(lesson.len()));
    // These are the test and the paths of `www/site/bar-search.ts` and `www/site/site-map.ts`.
    let search =
        web_sys::window().and_then(|window| window.document()?.query_selector("link[rel=search]").ok()?);
    let href = match (search, lang) {
        (None, _) => format!("#/learn/{lesson}"),
        (Some(_), Lang::En) => format!("learn/{lesson}/{fragment}"),
        (Some(_), Lang::Zh) => format!("zh/learn/{lesson}/{fragment}"),
    };
    html! {
        <a class="article-link" {href} target="_blank" role={in_menu.then_some("menuitem")} tabindex={in_menu.then_some("-1")}>{tr!(lang, article_link)}</a>
    }
}
