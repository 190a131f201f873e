use super::*;
use crate::lenses::deletion::model::draw::limits::{MAX_UNDO_OBJECTS, MAX_UNDO_STEPS};

#[test]
fn undo_and_redo_restore_each_document_up_to_the_limit() {
    let mut drawing = EditHistory::default();
    let mut document = blank();
    let mut states = vec![document.objects.clone()];
    for number in 0..MAX_UNDO_STEPS + 5 {
        let edit = Edit::Add(Box::new(draft(
            &document,
            "ConfigMap",
            "default",
            &format!("c{number}"),
        )));
        let Applied {
            document: next, name, ..
        } = apply(&document, &edit).unwrap();
        drawing.push(name, document, &next.cluster.names);
        document = next;
        states.push(document.objects.clone());
    }
    let newest = EditName::Add(format!("ConfigMap default/c{}", MAX_UNDO_STEPS + 4));
    assert_eq!(
        (drawing.next_undo(), drawing.next_redo()),
        (Some(newest.clone()), None)
    );
    let mut undone = 0;
    while let Some(step) = drawing.undo(document.clone()) {
        document = step;
        undone += 1;
        assert_eq!(document.objects, states[states.len() - 1 - undone]);
    }
    assert_eq!(undone, MAX_UNDO_STEPS);
    while let Some(step) = drawing.redo(document.clone()) {
        document = step;
        undone -= 1;
    }
    assert_eq!((undone, &document.objects), (0, states.last().unwrap()));
    assert_eq!(drawing.next_undo(), Some(newest));
    // The names of all objects still resolve.
    for object in &document.objects {
        assert!(!text(&document, object.meta.uid).is_empty());
    }
    // A new edit clears the redo steps.
    let step = drawing.undo(document.clone()).unwrap();
    let names = document.cluster.names.clone();
    drawing.push(EditName::Add("x".to_owned()), step, &names);
    assert_eq!(drawing.next_redo(), None);
}

#[test]
fn large_documents_have_fewer_undo_steps() {
    let (mut document, [web, ..]) = chain();
    let any = document.get(&web).unwrap().clone();
    document.objects.resize(MAX_UNDO_OBJECTS / 10, any);
    let mut drawing = EditHistory::default();
    let names = document.cluster.names.clone();
    for _ in 0..20 {
        drawing.push(EditName::Add(String::new()), document.clone(), &names);
    }
    let mut depth = 0;
    while drawing.undo(blank()).is_some() {
        depth += 1;
    }
    assert_eq!(depth, 10);
}
