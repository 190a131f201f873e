//! Follows the motion of a stage.

use super::stage::{Playhead, Progress};
use kubeloupe_figures::picture::Clip;
use std::rc::Rc;
use yew::prelude::*;

/// What a stage shows of the clip that it was last given.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Motion {
    /// It still shows the previous clip.
    Pending,
    Playing(Progress),
    Ended,
}

#[hook]
pub fn use_motion(playhead: &Playhead, clip: &Option<Rc<Clip>>) -> Motion {
    let (latest, update) = (
        use_mut_ref(|| (None::<Rc<Clip>>, Motion::Ended)),
        use_force_update(),
    );
    let shared = latest.clone();
    use_effect_with(playhead.clone(), move |playhead| {
        let listener = Callback::from(move |progress: Option<Progress>| {
            shared.borrow_mut().1 = progress.map_or(Motion::Ended, Motion::Playing);
            update.force_update();
        });
        let listeners = playhead.0.clone();
        listeners.borrow_mut().push(listener.clone());
        move || listeners.borrow_mut().retain(|other| *other != listener)
    });
    let (known, motion) = &mut *latest.borrow_mut();
    if known.as_ref().map(Rc::as_ptr) != clip.as_ref().map(Rc::as_ptr) {
        // The first clip is shown at once, possibly before this hook listens.
        let is_played = known.is_some() && clip.is_some();
        *motion = if is_played { Motion::Pending } else { Motion::Ended };
        known.clone_from(clip);
    }
    *motion
}
