//! Saves the open document as a link, and restores it.

use super::Workbench;
use super::open::{Needs, OnOpen, new_editor};
use crate::browser::{address, needs_yaml, page_url, replace_address};
use crate::lenses::deletion::model::Rejection;
use crate::lenses::{expectations, nodes};
use crate::state::{
    Inputs, Lens, LensSource, LensState, LinkError, SavedState, Setup, SharedCluster, Start,
    keep_released_names,
};
use crate::store::{OpenDocument, Origin};
use serde_json::Value;

impl Workbench {
    /// The URL that opens the shown lens at the shown step.
    pub fn link(&self) -> Result<String, LinkError> {
        let saved = self.saved_state(self.shell.state().lens)?;
        Ok(page_url() + &saved.filtered(self.disclosure()).to_link()?)
    }

    /// What a lens shows: the open document, or the templates of the Hash lens.
    pub fn saved_state(&self, lens: Lens) -> Result<SavedState, LinkError> {
        let mut saved = SavedState {
            minor: Some(self.cluster.state().minor),
            shown_lens: Some(lens),
            ..SavedState::default()
        };
        if lens == Lens::Hash {
            let mut state = self.lenses.hash_state().ok_or(LinkError::Loading)?;
            let is_of_cluster = state.source == LensSource::Cluster
                || state.options["cluster"] == true
                    && matches!(*self.document.get().scenario.start, Start::Authored(..));
            if let (false, Some(options)) = (is_of_cluster, state.options.as_object_mut()) {
                options.remove("cluster");
            }
            saved.lenses.push((lens, state));
            if !is_of_cluster {
                return Ok(saved);
            }
        }
        let source = self.cluster.source().ok_or(LinkError::Loading)?;
        let forecast = self.forecast.state();
        saved.cluster = self.drawing.saved_cluster()?.cluster;
        if let Some(cluster) = &mut saved.cluster {
            cluster.set_preview(&source, &forecast.targets, forecast.cascade);
        }
        Ok(saved)
    }

    /// Whether the open document started empty or from built-in data.
    pub(super) fn is_public(&self) -> bool {
        self.drawing
            .is_public()
            .unwrap_or_else(|| self.cluster.is_built_in())
    }

    /// Opens a URL fragment if it is a valid link, and returns whether it is. A broken link is reported.
    pub fn open_link(&self, fragment: &str) -> bool {
        let lang = self.shell.language();
        match SavedState::from_link(fragment) {
            Some(Ok(saved)) => {
                let link = fragment.to_owned();
                // Templates open without a document.
                if saved.cluster.is_none() && saved.lens() == Lens::Hash {
                    self.leave_link(&link, Lens::Hash);
                }
                self.open_saved_then(
                    saved,
                    Box::new(move |stores| stores.leave_link(&link, stores.shell.state().lens)),
                );
                return true;
            }
            Some(Err(LinkError::Newer(version))) => {
                self.shell.report(tr!(lang, link_newer, version = version))
            }
            Some(Err(_)) => self.shell.report(tr!(lang, link_broken)),
            None => {}
        }
        false
    }

    /// Replaces a link in the address with the route of its lens, so that Back and Forward do not open it again.
    fn leave_link(&self, link: &str, lens: Lens) {
        if self.host().is_page() && address() == link {
            replace_address(&format!("#/{}", lens.slug()));
            self.shell.notify_host("address", Value::Null);
        }
    }

    /// Opens a saved state without changing which lens is shown. `on_open` runs if the state has a document.
    pub(super) fn restore(&self, mut saved: SavedState, on_open: OnOpen) {
        let (minor, lens) = (saved.minor.unwrap_or(self.cluster.state().minor), saved.lens());
        let mut take = |lens| {
            Some(
                saved
                    .lenses
                    .remove(saved.lenses.iter().position(|state| state.0 == lens)?)
                    .1,
            )
        };
        let (mut hash, earlier) = (take(Lens::Hash), take(lens));
        if let Some(state) = hash.take_if(|state| state.source != LensSource::Cluster) {
            self.cluster.set_minor(minor);
            self.lenses.request_hash(state);
        }
        let (lang, has_earlier_state) = (self.shell.language(), earlier.is_some());
        let start = earlier.as_ref().map_or(Ok(None), |state| match lens {
            Lens::Nodes => nodes::earlier_start(state, lang),
            _ => expectations::earlier_start(state, lang),
        });
        let start = start.inspect_err(|cause| self.reject(cause));
        let on_open: OnOpen = Box::new(move |stores| {
            earlier.inspect(|state| stores.apply_earlier_state(lens, state));
            hash.into_iter()
                .for_each(|state| stores.lenses.request_hash(state));
            on_open(stores);
        });
        match (start, saved.cluster) {
            (Ok(Some(start)), _) => self.open_editor(
                new_editor(Setup {
                    minor: Some(minor),
                    ..Setup::new(start)
                }),
                on_open,
            ),
            (Ok(None), Some(cluster)) => {
                self.restore_cluster(cluster, saved.minor, has_earlier_state, on_open)
            }
            (Err(_), _) if self.cluster.source().is_some() => {}
            _ if self.cluster.source().is_some() || self.loader.is_running() => self.set_version(minor),
            _ if self.host().is_page() => {
                self.cluster.set_minor(minor);
                self.open_default(self.shell.state().lens);
            }
            _ => {}
        }
    }

    /// `is_read_as_dump` keeps a drawing of an earlier release as it was simulated then.
    fn restore_cluster(
        &self,
        shared: SharedCluster,
        minor: Option<u32>,
        is_read_as_dump: bool,
        on_open: OnOpen,
    ) {
        let (origin, read) = (
            shared.sample().map_or(Origin::Unavailable, Origin::Sample),
            shared.clone(),
        );
        let needs = if shared.run.is_none() {
            Needs::Workspace
        } else {
            Needs::Nothing
        };
        self.shell.ignore_framing(false);
        let on_open: OnOpen = Box::new(move |stores| {
            stores.restore_deletion(&shared);
            on_open(stores);
        });
        let stores = self.clone();
        self.open(origin, needs, on_open, async move |loader, job| {
            let start = match read.start() {
                Some(start) => start,
                None => {
                    let minor = read.minor().unwrap_or_else(|| loader.default_minor());
                    let state = loader.read(job, Inputs::of_shared(&read), Some(minor)).await?;
                    match is_read_as_dump || read.has_result() {
                        true => Start::Observed(state.into()),
                        false => Start::of_state(state),
                    }
                }
            };
            let has_own_version = start.preset().is_none() && !matches!(start, Start::Built(_));
            let mut editor = read
                .editor(start, loader.shell.language())
                .inspect_err(|cause| stores.reject(cause))
                .ok()?;
            editor.edit_all_versions(|setup| setup.minor = minor.filter(|_| !has_own_version));
            if read.scenario_file.as_ref().is_some_and(needs_yaml) {
                loader.require_yaml(job).await?;
            }
            if let Some(note) = read.upgrade(&mut editor, loader.shell.language()) {
                loader.shell.report(note);
            }
            Some(editor)
        });
    }

    /// Previews the deletion of a link. A link of an earlier release is also played up to its step.
    fn restore_deletion(&self, shared: &SharedCluster) {
        let targets = self
            .cluster
            .source()
            .map(|source| shared.targets(&source))
            .unwrap_or_default();
        self.forecast.set_cascade(shared.saved_position.cascade);
        if !targets.is_empty() {
            self.workspace.select(targets.last().copied());
            self.forecast.plan(targets.clone());
        }
        if shared.run.is_none() {
            let setup = self.document.get().scenario.clone();
            match self
                .workspace
                .write(|workspace| workspace.replay(setup, &targets, &shared.saved_position))
            {
                Some(Ok(editor)) => self.document.replace(editor),
                Some(Err(error)) => self
                    .shell
                    .report(Rejection::from(error).reason.message(self.shell.language())),
                None => {}
            }
        }
    }

    /// Gives the open document the settings, actions and moment that an earlier release saved for a lens.
    pub(super) fn apply_earlier_state(&self, lens: Lens, state: &LensState) {
        let (open, lang) = (
            OpenDocument {
                cluster: self.cluster.state(),
                document: self.document.get(),
            },
            self.shell.language(),
        );
        let editor = match lens {
            Lens::Nodes => nodes::earlier_editor(open, state, lang),
            _ => expectations::earlier_editor(open, state, lang),
        };
        editor.map_or_else(
            |cause| self.reject(&cause),
            |mut editor| {
                if let Some(note) = keep_released_names(&mut editor, &Default::default(), lang) {
                    self.shell.report(note);
                }
                self.document.replace(editor);
            },
        );
    }

    fn reject(&self, cause: &str) {
        self.shell
            .report(tr!(self.shell.language(), share_rejected, cause = cause));
    }
}
