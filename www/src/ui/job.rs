use gloo_timers::future::TimeoutFuture;
use js_sys::Promise;
use std::cell::{Cell, RefCell};
use std::pin::pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::MessageChannel;
use yew::prelude::*;

/// How long work runs before it yields to the browser, in milliseconds.
const SLICE_MS: f64 = 14.0;

/// Splits long work into slices, so that the page stays responsive.
pub struct TimeSlicer {
    since: f64,
}

impl TimeSlicer {
    /// Starts the first slice. It includes the time since the event that is being handled, so that the response to a click
    /// does not wait for a whole slice of each job that it starts.
    pub fn new() -> Self {
        let event = web_sys::window().and_then(|window| window.event().dyn_into::<UiEvent>().ok());
        TimeSlicer {
            since: event.map_or_else(now_ms, |event| event.time_stamp()),
        }
    }

    /// Yields to the browser if the slice is over. Returns whether it did.
    pub async fn take(&mut self) -> bool {
        if now_ms() - self.since < SLICE_MS {
            return false;
        }
        next_task().await;
        self.since = now_ms();
        true
    }
}

/// Long work that was started by [`use_job`] or a [`JobSlot`].
pub struct Job {
    slicer: TimeSlicer,
    cancelled: Rc<Cell<bool>>,
}

impl Job {
    /// Like [`TimeSlicer::take`], but returns `None` once the job is cancelled: `job.checkpoint().await?`.
    pub async fn checkpoint(&mut self) -> Option<bool> {
        let yielded = self.slicer.take().await;
        self.ensure_active().map(|()| yielded)
    }

    /// Returns `None` if the job is cancelled. Call it after awaiting anything but the job itself.
    pub fn ensure_active(&self) -> Option<()> {
        (!self.cancelled.get()).then_some(())
    }

    /// Runs a computation that pauses with a [`WorkBudget`](kubeloupe_core::slices::WorkBudget).
    pub async fn run<T>(&mut self, work: impl Future<Output = T>) -> Option<T> {
        let mut work = pin!(work);
        loop {
            let poll = work.as_mut().poll(&mut Context::from_waker(Waker::noop()));
            self.checkpoint().await?;
            if let Poll::Ready(result) = poll {
                return Some(result);
            }
        }
    }
}

/// Runs at most one job at a time.
#[derive(Default)]
pub struct JobSlot {
    /// Set when the latest job is cancelled or has finished.
    ended: RefCell<Option<Rc<Cell<bool>>>>,
}

impl JobSlot {
    /// Cancels the running job, and runs `work` in the background.
    pub fn start(&self, work: impl AsyncFnOnce(Job) -> Option<()> + 'static) {
        self.cancel();
        let ended = Rc::new(Cell::new(false));
        self.ended.replace(Some(ended.clone()));
        spawn_local(async move {
            if !ended.get() {
                let (slicer, cancelled) = (TimeSlicer::new(), ended.clone());
                work(Job { slicer, cancelled }).await;
                ended.set(true);
            }
        });
    }

    pub fn cancel(&self) {
        if let Some(ended) = self.ended.take() {
            ended.set(true);
        }
    }

    pub fn is_running(&self) -> bool {
        self.ended.borrow().as_ref().is_some_and(|ended| !ended.get())
    }
}

/// Runs `work` in the background. It is cancelled and restarted when `inputs` change, and cancelled on unmount.
#[hook]
pub fn use_job<I, W>(inputs: I, work: W)
where
    I: Clone + PartialEq + 'static,
    W: AsyncFnOnce(I, Job) -> Option<()> + 'static,
{
    use_effect_with(inputs, move |inputs| {
        let (inputs, slot) = (inputs.clone(), JobSlot::default());
        slot.start(async move |job| work(inputs, job).await);
        move || slot.cancel()
    });
}

/// Resumes in a new task. Browsers delay a timer by 4 ms, or by a second in a background tab, but not a message.
async fn next_task() {
    let Ok(channel) = MessageChannel::new() else {
        return TimeoutFuture::new(0).await;
    };
    let received = Promise::new(&mut |resolve, _| channel.port1().set_onmessage(Some(&resolve)));
    if channel.port2().post_message(&JsValue::NULL).is_ok() {
        // The promise is never rejected.
        let _ = JsFuture::from(received).await;
    }
    channel.port1().close();
}

/// Lets the browser paint before work that cannot be split.
pub async fn paint() {
    TimeoutFuture::new(20).await;
}

/// Milliseconds since the page was loaded.
pub fn now_ms() -> f64 {
    web_sys::window()
        .and_then(|window| window.performance())
        .map_or(0.0, |performance| performance.now())
}
