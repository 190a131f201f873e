//! Reads a running cluster through an API on the page's own origin.

use super::Workbench;
use super::open::{Needs, new_editor};
use crate::lenses::deletion::model::ParsedDump;
use crate::lenses::deletion::state::Loader;
use crate::state::{Busy, Setup, Start};
use crate::store::Origin;
use crate::text::cluster_error;
use crate::ui::{Job, paint};
use gloo_timers::future::TimeoutFuture;
use js_sys::Uint8Array;
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::live::{Base, LiveOptions, LiveReader, Namespace, Reply, Request};
use std::future::poll_fn;
use std::pin::Pin;
use std::task::Poll;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{AbortSignal, Headers, RequestCache, RequestInit, Response};

/// Browsers allow six connections to one host.
const MAX_CONCURRENT_REQUESTS: usize = 4;

type PendingReply<'a> = Pin<Box<dyn Future<Output = Reply> + 'a>>;

impl Workbench {
    pub fn read_cluster(&self, base: Base, namespace: Option<Namespace>, facts: bool) {
        self.shell.clear_problem();
        let mut reader = LiveReader::new(LiveOptions {
            base,
            namespace,
            facts,
            now: Some(now()),
            ..LiveOptions::default()
        });
        self.open(
            Origin::Unavailable,
            Needs::Nothing,
            Box::new(Workbench::show_opened_cluster),
            async move |loader, job| {
                loader.show_progress(Busy::Listing(reader.progress()));
                list(loader, job, &mut reader).await?;
                loader.show_progress(Busy::Reading(0, 0));
                paint().await;
                job.ensure_active()?;
                let read = loader.or_report(ParsedDump::of_cluster(
                    host(),
                    reader.finish(),
                    loader.shell.language(),
                ))?;
                let state = job.run(read.into_state(&mut WorkBudget::default())).await?;
                Some(new_editor(Setup::opened(Start::Observed(state.into()), true)))
            },
        );
    }
}

/// Makes the reader's requests until it is done.
async fn list(loader: &Loader, job: &Job, reader: &mut LiveReader) -> Option<()> {
    let signal = loader.abort_signal();
    let mut pending: Vec<(_, PendingReply<'_>)> = Vec::new();
    while !reader.is_done() {
        while pending.len() < MAX_CONCURRENT_REQUESTS
            && let Some(request) = reader.request()
        {
            pending.push((request.ticket, Box::pin(send(request, signal.as_ref()))));
        }
        let first_reply = poll_fn(|context| {
            for (index, (_, reply)) in pending.iter_mut().enumerate() {
                if let Poll::Ready(reply) = reply.as_mut().poll(context) {
                    return Poll::Ready((index, reply));
                }
            }
            Poll::Pending
        });
        let (index, reply) = first_reply.await;
        job.ensure_active()?;
        let handled = reader.handle_reply(pending.remove(index).0, reply);
        loader.or_report(handled.map_err(|error| cluster_error(loader.shell.language(), error)))?;
        loader.show_progress(Busy::Listing(reader.progress()));
    }
    Some(())
}

async fn send(request: Request, signal: Option<&AbortSignal>) -> Reply {
    if request.delay_ms > 0 {
        TimeoutFuture::new(request.delay_ms).await;
    }
    fetch(&request, signal).await.unwrap_or(Reply::Unreachable)
}

async fn fetch(request: &Request, signal: Option<&AbortSignal>) -> Result<Reply, JsValue> {
    let window = web_sys::window().ok_or(JsValue::NULL)?;
    let headers = Headers::new()?;
    headers.set("Accept", request.accept)?;
    let init = RequestInit::new();
    init.set_method("GET");
    init.set_headers(&headers);
    init.set_cache(RequestCache::NoStore);
    init.set_signal(signal);
    let response: Response = JsFuture::from(window.fetch_with_str_and_init(&request.path, &init))
        .await?
        .dyn_into()?;
    let retry_after_s = response
        .headers()
        .get("Retry-After")?
        .and_then(|text| text.trim().parse().ok());
    let body = JsFuture::from(response.array_buffer()?).await?;
    Ok(Reply::Answer {
        status: response.status(),
        retry_after_s,
        body: Uint8Array::new(&body).to_vec(),
    })
}

fn host() -> String {
    web_sys::window()
        .and_then(|window| window.location().host().ok())
        .unwrap_or_default()
}

fn now() -> Epoch {
    #[expect(
        clippy::cast_possible_truncation,
        reason = "the current time in nanoseconds fits"
    )]
    let unix_ns = (js_sys::Date::now() * 1e6) as i64;
    Epoch::from_unix_ns_rounded_up(unix_ns)
}
