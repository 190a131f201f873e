//! The conversion trait, and its implementations for scalars, containers and objects.

use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::controllers::node_lifecycle::{Rate, ZoneKey};
use kubeloupe_core::controllers::workloads::PodKey;
use kubeloupe_core::object::{self, Duration, KindId, Name, Object, ObjectKey, Time};
use kubeloupe_core::sim::{Call, EventRecord, Rule, World};
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::{result, wire};
use serde_json::Value;

/// JavaScript's `Number.MAX_SAFE_INTEGER`. serde-wasm-bindgen rejects larger integers.
const MAX_SAFE_INTEGER: i64 = (1 << 53) - 1;

/// The world that is viewed, and how to format its timestamps and messages.
#[derive(Clone, Copy)]
pub struct Context<'w> {
    pub(super) world: &'w World,
    pub(super) cluster: &'w Cluster,
    pub(super) epoch: Epoch,
    pub(super) lang: Lang,
}

impl<'w> Context<'w> {
    /// `epoch` is the wall-clock time at which the simulation starts.
    pub fn new(world: &'w World, epoch: Epoch, lang: Lang) -> Self {
        Context {
            world,
            cluster: world.cluster(),
            epoch,
            lang,
        }
    }

    /// Converts each item to its view.
    pub(super) fn convert_all<T: ToView<V>, V>(&self, items: impl IntoIterator<Item = T>) -> Vec<V> {
        items.into_iter().map(|item| item.to_view(self)).collect()
    }

    pub(super) fn text(&self, name: Name) -> &str {
        self.cluster.names.text(name)
    }

    /// `Kind namespace/name`, or `Kind name`.
    pub(super) fn reference(&self, kind: &str, namespace: Name, name: Name) -> String {
        match namespace {
            Name::EMPTY => format!("{kind} {}", self.text(name)),
            _ => format!("{kind} {}/{}", self.text(namespace), self.text(name)),
        }
    }

    /// A resource with its group, such as `pods` or `deployments.apps`.
    pub(super) fn resource(&self, kind: KindId) -> String {
        let kind = self.cluster.kinds.get(kind);
        match kind.group {
            Name::EMPTY => self.text(kind.resource).to_owned(),
            group => format!("{}.{}", self.text(kind.resource), self.text(group)),
        }
    }
}

/// Converts a `kubeloupe_core` value to the view `V`.
pub trait ToView<V> {
    /// Builds the view.
    fn to_view(&self, context: &Context<'_>) -> V;
}

impl<T: ToView<V> + ?Sized, V> ToView<V> for &T {
    fn to_view(&self, context: &Context<'_>) -> V {
        T::to_view(self, context)
    }
}

impl<T: ToView<V>, V> ToView<Option<V>> for Option<T> {
    fn to_view(&self, context: &Context<'_>) -> Option<V> {
        self.as_ref().map(|value| value.to_view(context))
    }
}

impl<T: ToView<V>, V> ToView<Vec<V>> for [T] {
    fn to_view(&self, context: &Context<'_>) -> Vec<V> {
        context.convert_all(self)
    }
}

impl<T: ToView<V>, V> ToView<Vec<V>> for Vec<T> {
    fn to_view(&self, context: &Context<'_>) -> Vec<V> {
        context.convert_all(self)
    }
}

macro_rules! conversions {
    ($($($type:ty),+ => $view:ty: |$source:ident, $context:pat_param| $value:expr;)+) => {$($(
        impl ToView<$view> for $type {
            fn to_view(&self, $context: &Context<'_>) -> $view {
                let $source = self;
                $value
            }
        }
    )+)+};
}

conversions! {
    bool, u32, u64, usize, i32 => Self: |value, _| *value;
    i64 => i64: |number, _| (*number).clamp(-MAX_SAFE_INTEGER, MAX_SAFE_INTEGER);
    f64 => f64: |number, _| if number.is_finite() { *number } else { 0.0 };
    // Widening the f32 would turn 0.1 into 0.10000000149.
    Rate => f64: |rate, _| serde_json::from_slice(rate.get().to_string().as_bytes()).unwrap_or_default();
    str, String, Time, Duration => String: |value, _| value.to_string();
    Name => String: |name, cx| cx.text(*name).to_owned();
    Rule => String: |rule, _| rule.0.to_owned();
    KindId => String: |kind, cx| cx.resource(*kind);
    ZoneKey => String: |zone, cx| zone.text(&cx.cluster.names).replace('\0', "");
    Identity => String: |id, cx| cx.reference(cx.text(id.kind), id.namespace, id.name);
    PodKey => String: |pod, cx| cx.reference("Pod", pod.namespace, pod.name);
    ObjectKey => String: |key, cx| cx.reference(cx.text(cx.cluster.kinds.get(key.kind).kind), key.namespace, key.name);
    object::OwnerReference => OwnerReference: |owner, cx| OwnerReference(wire::owner_reference(&cx.cluster.names, owner));
    Call => CallResult: |call, cx| CallResult(result::CallResult::of(cx.cluster, call, cx.world.now()));
    EventRecord => EventResult: |event, cx| EventResult(result::EventResult::of(cx.cluster, event, cx.world.now()));
    result::EventResult => EventResult: |event, _| EventResult(event.clone());
}

impl ToView<KubernetesObject> for Object {
    fn to_view(&self, context: &Context<'_>) -> KubernetesObject {
        let mut object = wire::object_metadata_json(context.cluster, context.epoch, self);
        for (_, field) in object["metadata"].as_object_mut().into_iter().flatten() {
            if let Some(number) = field
                .as_f64()
                .filter(|number| number.abs() > MAX_SAFE_INTEGER as f64)
            {
                *field = number.into();
            }
        }
        KubernetesObject(object)
    }
}

/// Wraps values from `kubeloupe_formats`, whose TypeScript types are declared elsewhere under the same names.
macro_rules! wrappers {
    ($($(#[$meta:meta])* $name:ident($type:ty);)+) => {$(
        derive_view! { $(#[$meta])* pub struct $name(#[cfg_attr(test, ts(type = "unknown"))] pub $type); }
    )+};
}

wrappers! {
    /// An object's `apiVersion`, `kind` and `metadata`.
    KubernetesObject(Value);
    /// An entry of `metadata.ownerReferences`.
    OwnerReference(Value);
    /// An API request and its response.
    CallResult(result::CallResult);
    /// An Event that a controller recorded.
    EventResult(result::EventResult);
}
