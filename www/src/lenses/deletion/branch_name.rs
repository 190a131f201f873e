use crate::state::BranchView;
use kubeloupe_core::sim::Schedule;
use kubeloupe_formats::text::Lang;

/// What a branch is called: as it was named, or after what was done where it began.
pub fn branch_name(lang: Lang, branch: &BranchView) -> String {
    let Some(label) = &branch.label else {
        return tr!(lang, branch_first).to_owned();
    };
    if let Some(given) = label.given() {
        return given.to_owned();
    }
    let deed = label.deed(lang);
    match label.by {
        _ if branch.parent.is_none() => tr!(lang, branch_first).to_owned(),
        Some(Schedule::Random) => tr!(
            lang,
            branch_by,
            schedule = tr!(lang, schedule_random),
            action = deed
        ),
        Some(Schedule::Fair) => tr!(
            lang,
            branch_by,
            schedule = tr!(lang, schedule_fair),
            action = deed
        ),
        Some(Schedule::Manual) | None => deed.to_owned(),
    }
}
