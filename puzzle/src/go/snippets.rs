//! The pieces of Go that do not depend on the other lines of a program.

use crate::program::{Condition, Exit, ReadSource, WriteMethod};

pub(super) const RETURN_ERROR: &str = "return ctrl.Result{}, err";

pub(super) fn if_block(condition: &str, code: &str) -> String {
    format!("if {condition} {{\n\t{}\n}}", code.replace('\n', "\n\t"))
}

/// Go code that makes the call and returns its error, if any.
pub(super) fn checked_call(call: &str) -> String {
    if_block(&format!("err := {call}; err != nil"), RETURN_ERROR)
}

/// Like [`checked_call`], but ignores NotFound.
pub(super) fn checked_deletion(call: &str) -> String {
    if_block(
        &format!("err := {call}; client.IgnoreNotFound(err) != nil"),
        RETURN_ERROR,
    )
}

pub(super) fn finalizer_change_code(verb: &str, write_method: WriteMethod) -> String {
    let (copy_statement, call) = match write_method {
        WriteMethod::Update => ("", "r.Update(ctx, $object)"),
        WriteMethod::Patch => (
            "base := $object.DeepCopy(); ",
            "r.Patch(ctx, $object, client.MergeFrom(base))",
        ),
        WriteMethod::PatchWithLock => (
            "base := $object.DeepCopy(); ",
            "r.Patch(ctx, $object, client.MergeFromWithOptions(base, client.MergeFromWithOptimisticLock{}))",
        ),
    };
    if_block(
        &format!("{copy_statement}controllerutil.{verb}Finalizer($object, finalizer)"),
        &checked_call(call),
    )
}

pub(super) fn reader_expression(reader: ReadSource) -> &'static str {
    match reader {
        ReadSource::Cache => "r.Client",
        ReadSource::Api => "r.APIReader",
    }
}

/// `condition` is that of the line, or of its block.
pub(super) fn return_statement(exit: Exit, condition: Option<Condition>) -> &'static str {
    match exit {
        // If the expected event never arrives, nothing else would queue the object.
        Exit::Return if condition == Some(Condition::ExpectationsPending) => {
            "return ctrl.Result{RequeueAfter: expectationTimeout}, nil"
        }
        Exit::Return => "return ctrl.Result{}, nil",
        Exit::Requeue => "return ctrl.Result{RequeueAfter: time.Second}, nil",
    }
}

pub(super) fn condition_expression(condition: Condition) -> &'static str {
    match condition {
        Condition::ObjectMissing => "$object == nil",
        Condition::Terminating(true) => "!$object.DeletionTimestamp.IsZero()",
        Condition::Terminating(false) => "$object.DeletionTimestamp.IsZero()",
        Condition::HasFinalizer(true) => "controllerutil.ContainsFinalizer($object, finalizer)",
        Condition::HasFinalizer(false) => "!controllerutil.ContainsFinalizer($object, finalizer)",
        Condition::HasStatusBucket(true) => r#"$object.Status.Bucket != """#,
        Condition::HasStatusBucket(false) => r#"$object.Status.Bucket == """#,
        Condition::ChildExists(true) => "child != nil",
        Condition::ChildExists(false) => "child == nil",
        Condition::ExpectationsPending => "r.expectsChild(req)",
    }
}
