//! Makes the events of scripted requests name their actors.

use super::{Cast, SentRequest, Wording};
use kubeloupe_engine::lenses::events::{KeyEvent, describe_refusal, join_sentences};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::title::ActionTitle;

impl Cast {
    /// `actions` stand for whole actions.
    pub(in crate::figure) fn name_actors_of(&self, actions: &mut [KeyEvent]) {
        for action in actions {
            match self.request_at(action.position) {
                Some(sent) if sent.request.refusal.is_some() => {
                    action.reword(|lang| sent.title(lang), |lang| sent.caption(lang))
                }
                Some(sent) => {
                    action.reword(|lang| sent.title(lang), |lang| sent.sentence(&sent.action, lang))
                }
                None => {}
            }
        }
    }

    pub(in crate::figure) fn name_actors_in(&self, events: &mut [KeyEvent]) {
        for event in events
            .iter_mut()
            .filter(|event| !["start", "end", "evicted"].contains(&event.name))
        {
            let requests = self
                .requests
                .iter()
                .filter(|sent| sent.position == event.position);
            let is_own = |sent: &&SentRequest| {
                event.subject.rsplit([' ', '/']).next() == Some(&sent.request.object.name)
            };
            let is_request = ["request", "refused"].contains(&event.name);
            let sent = requests
                .clone()
                .find(is_own)
                .or(requests.clone().next().filter(|_| is_request));
            let Some(sent) =
                sent.filter(|sent| sent.request.sender.is_some() || sent.request.refusal.is_some())
            else {
                continue;
            };
            event.reword(|lang| sent.title(lang), |lang| sent.caption(lang));
            if let Some(consequences) = event.consequences.clone()
                && sent.outcome.is_empty()
                && (event.subject.is_empty() || event.name.ends_with("cordoned"))
                && sent.code < 300
            {
                event.extend_caption(|lang| consequences[lang as usize].clone());
            }
            if event.name == "refused" {
                event.detail = sent.code.to_string();
            }
        }
    }
}

/// Makes the events of an action that fails or recovers nodes name its actor.
pub(in crate::figure) fn name_outage_actor(action: &ActionTitle, actor: &Wording, events: &mut [KeyEvent]) {
    let is_own = |event: &&mut KeyEvent| {
        (action.first_position..=action.position).contains(&event.position)
            && ["request", "nodeDown", "nodeUp"].contains(&event.name)
    };
    for event in events.iter_mut().filter(is_own) {
        let title = |lang| action.title_by(Some(&subject(actor, lang)), lang);
        let consequences = event.consequences.clone().unwrap_or_default();
        event.reword(title, |lang| {
            join_sentences(
                tr!(lang, node_step_sentence, title = title(lang)),
                &consequences[lang as usize],
                lang,
            )
        });
    }
}

impl SentRequest {
    fn object(&self) -> String {
        format!("{} {}", self.request.object.kind, self.request.object.name)
    }

    /// The request in the panel of `actor`, whose name it does not repeat, such as "Scales web from 3 to 10".
    pub(super) fn line(&self, actor: &Wording, lang: Lang) -> String {
        let is_refused = self.request.refusal.is_some();
        if !is_refused && !self.is_reviewed_by(actor) {
            let mut line = self
                .action
                .single_request()
                .title_by(Some(""), lang)
                .trim()
                .to_owned();
            line.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
            return line;
        }
        // A refused request changes nothing, so only its verb is known.
        let request = tr!(lang, cast_line, verb = self.request.verb, object = self.object());
        match self.is_reviewed_by(actor) {
            true => tr!(lang, cast_review, request = request, is_refused = is_refused),
            false => request,
        }
    }

    fn title(&self, lang: Lang) -> String {
        match &self.request.refusal {
            Some([actor, _]) => tr!(
                lang,
                cast_refusal_title,
                actor = &actor[lang as usize],
                name = &self.request.object.name
            ),
            None => self.action.title_by(
                self.request.sender.as_ref().map(|actor| &*actor[lang as usize]),
                lang,
            ),
        }
    }

    fn sentence(&self, action: &ActionTitle, lang: Lang) -> String {
        let actor = self.request.sender.as_ref().map(|actor| subject(actor, lang));
        tr!(
            lang,
            node_step_sentence,
            title = action.title_by(actor.as_deref(), lang)
        )
    }

    fn caption(&self, lang: Lang) -> String {
        let (request, object) = (&self.request, self.object());
        if let Some([actor, message]) = &request.refusal {
            return tr!(
                lang,
                cast_refusal,
                actor = subject(actor, lang),
                verb = request.verb,
                object = object,
                message = &message[lang as usize]
            );
        }
        let first = self.sentence(&self.action.single_request(), lang);
        if self.outcome.is_empty() {
            return join_sentences(first, &describe_refusal(self.action.refusal, lang), lang);
        }
        let second = tr!(
            lang,
            cast_outcome,
            outcome = self.outcome,
            kind = &request.object.kind,
            other = self.others.join(lang.comma())
        );
        tr!(lang, event_sentences, first = first, second = second)
    }
}

/// An actor as the subject of a sentence. "Backup operator" needs an article, and a name such as "Argo CD" does not.
fn subject(actor: &Wording, lang: Lang) -> String {
    let name = actor[lang as usize].as_str();
    let words = Vec::from_iter(name.split(' '));
    let is_role = [
        "operator",
        "controller",
        "webhook",
        "manager",
        "provider",
        "agent",
        "admin",
    ]
    .contains(words.last().unwrap_or(&""));
    let has_article = ["the", "a", "an", "your", "our", "my"].contains(&words[0].to_lowercase().as_str());
    tr!(
        lang,
        cast_subject,
        actor = name,
        article = (is_role && !has_article)
    )
}
