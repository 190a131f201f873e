//! `tr!` and `tr_parts!` work with a `messages` module as the build script of ff55295 generated it: the messages have no
//! `INDEX`, the files keep their ids, and the languages may list them in different orders.

use kubeloupe_formats::catalogue::{Lang, Piece};
use kubeloupe_formats::{tr, tr_parts};

#[allow(non_camel_case_types, dead_code, reason = "as in the generated code")]
mod messages {
    use kubeloupe_formats::catalogue::Catalogue;

    static FILE_0: Catalogue = Catalogue::new([
        "title = Owners\nowns = { $owner } owns { $count } Pods.\n",
        "owns = { $count } 个 Pod 属于 { $owner }。\ntitle = 属主\n",
    ]);

    pub(crate) struct title {}

    impl title {
        pub(crate) const FILE: &Catalogue = &FILE_0;
    }

    pub(crate) struct owns {
        pub(crate) owner: (),
        pub(crate) count: (),
    }

    impl owns {
        pub(crate) const FILE: &Catalogue = &FILE_0;
    }
}

#[test]
fn released_messages_are_found_by_id_in_each_language() {
    assert_eq!(Lang::ALL.map(|lang| tr!(lang, title)), ["Owners", "属主"]);
    assert_eq!(
        Lang::ALL.map(|lang| tr!(lang, owns, owner = "web", count = 2)),
        ["web owns 2 Pods.", "2 个 Pod 属于 web。"]
    );
    assert_eq!(
        tr_parts!(Lang::En, owns, [owner = 7], count = 2),
        [Piece::Slot(7), Piece::Text(" owns 2 Pods.".into())]
    );
}
