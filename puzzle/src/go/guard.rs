//! Finds the place for a `ContainsFinalizer` guard. A user can remove the finalizer to keep the bucket or the child,
//! while another finalizer holds the object. Puzzles do not model that, so a fix can hold without the guard.

use crate::program::{Condition, Line, Statement};

/// The index of the first line of the cleanup, unless the program has none or checks the finalizer there itself.
pub(super) fn position(lines: &[Line]) -> Option<usize> {
    let block =
        |start: usize| &lines[start..start + lines[start..].iter().take_while(|line| line.nested).count()];
    lines.iter().enumerate().find_map(|(index, line)| {
        let next = index + 1;
        // The lines that run only while the object is Terminating.
        let (start, cleanup) = match line.statement {
            Statement::If(Condition::Terminating(true)) => (next, block(next)),
            Statement::ExitIf(Condition::Terminating(false), _) if !line.nested => (next, &lines[next..]),
            Statement::If(Condition::Terminating(false))
                if matches!(block(next).last()?.statement, Statement::Exit(_)) =>
            {
                let start = next + block(next).len();
                (start, &lines[start..])
            }
            _ => return None,
        };
        let statements = || cleanup.iter().map(|line| line.statement);
        let deletion = statements().position(|statement| {
            matches!(statement, Statement::DeleteBucket | Statement::DeleteChild { .. })
        })?;
        let is_guarded = statements()
            .take(deletion)
            .any(|statement| matches!(statement.condition(), Some(Condition::HasFinalizer(_))));
        let removes_finalizer =
            statements().any(|statement| matches!(statement, Statement::RemoveFinalizer(_)));
        (removes_finalizer && !is_guarded).then_some(start)
    })
}
