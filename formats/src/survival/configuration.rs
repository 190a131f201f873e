//! Lists the custom kinds that create no Pods.

use kubeloupe_core::analyse::internal::ADD_ON_KINDS;
use kubeloupe_core::controllers::internal::ROUTE_KINDS;

/// Each line has an API group and its kinds, beside the routes and the harmless kinds of add-ons. A group stands alone
/// only if none of its kinds creates Pods. The kinds that deploy other manifests get a note when they are read.
const CONFIGURATION_KINDS: &str = "\
apiextensions.crossplane.io Composition CompositeResourceDefinition EnvironmentConfig
argoproj.io AnalysisTemplate Application ApplicationSet AppProject ClusterAnalysisTemplate ClusterWorkflowTemplate \
WorkflowTemplate
autoscaling.k8s.io
bitnami.com SealedSecret
cilium.io
cloud.google.com BackendConfig ComputeClass
config.gatekeeper.sh
configuration.konghq.com
constraints.gatekeeper.sh
crd.projectcalico.org
dapr.io Component Configuration HTTPEndpoint Resiliency Subscription
elbv2.k8s.aws
external-secrets.io
externaldns.k8s.io
gateway.envoyproxy.io Backend BackendTrafficPolicy ClientTrafficPolicy EnvoyExtensionPolicy EnvoyPatchPolicy \
EnvoyProxy HTTPRouteFilter SecurityPolicy
gateway.networking.k8s.io BackendTLSPolicy GatewayClass ReferenceGrant
generators.external-secrets.io
getambassador.io
grafana.integreatly.org GrafanaAlertRuleGroup GrafanaContactPoint GrafanaDashboard GrafanaDatasource GrafanaFolder \
GrafanaNotificationPolicy
helm.cattle.io HelmChart HelmChartConfig
helm.toolkit.fluxcd.io HelmRelease
image.toolkit.fluxcd.io
k8s.cni.cncf.io NetworkAttachmentDefinition
k8s.mariadb.com Connection Database Grant User
k8s.nginx.org
kafka.strimzi.io KafkaConnector KafkaRebalance KafkaTopic KafkaUser
karpenter.k8s.aws
karpenter.sh
keda.sh ClusterTriggerAuthentication ScaledObject TriggerAuthentication
kustomize.toolkit.fluxcd.io Kustomization
kyverno.io CleanupPolicy ClusterCleanupPolicy ClusterPolicy Policy PolicyException
linkerd.io ServiceProfile
logging.banzaicloud.io ClusterFlow ClusterOutput Flow Output
metallb.io BFDProfile BGPAdvertisement BGPPeer Community IPAddressPool L2Advertisement
monitoring.googleapis.com ClusterPodMonitoring ClusterRules PodMonitoring Rules
mutations.gatekeeper.sh
networking.gke.io FrontendConfig GCPBackendPolicy GCPGatewayPolicy HealthCheckPolicy ManagedCertificate
networking.istio.io
notification.toolkit.fluxcd.io
onepassword.com OnePasswordItem
opentelemetry.io Instrumentation
operator.victoriametrics.com VMAlertmanagerConfig VMNodeScrape VMPodScrape VMProbe VMRule VMScrapeConfig \
VMServiceScrape VMStaticScrape VMUser
policy.linkerd.io
postgresql.cnpg.io Backup ClusterImageCatalog Database ImageCatalog Publication ScheduledBackup Subscription
projectcalico.org
projectcontour.io ExtensionService HTTPProxy TLSCertificateDelegation
rabbitmq.com Binding Exchange Federation Permission Policy Queue Shovel User Vhost
secrets-store.csi.x-k8s.io
secrets.hashicorp.com
security.istio.io
security.openshift.io SecurityContextConstraints
snapshot.storage.k8s.io
source.toolkit.fluxcd.io
tekton.dev Pipeline Task
telemetry.istio.io
templates.gatekeeper.sh
traefik.containo.us
traefik.io
trust.cert-manager.io
velero.io BackupStorageLocation Schedule VolumeSnapshotLocation
vpcresources.k8s.aws";

/// Whether objects of the kind only configure others. Without its group, the kind must be listed by its name.
pub(crate) fn is_configuration(group: Option<&str>, kind: &str) -> bool {
    let add_ons = ADD_ON_KINDS.iter().map(|entry| (entry.group, entry.kinds));
    let listed = CONFIGURATION_KINDS
        .lines()
        .map(|line| line.split_once(' ').unwrap_or((line, "")));
    add_ons
        .chain(ROUTE_KINDS)
        .chain(listed)
        .any(|(listed_group, kinds)| {
            let is_named = kinds.split(' ').any(|listed| listed == kind);
            match group {
                Some(group) => group == listed_group && (is_named || kinds.is_empty()),
                None => is_named && !kind.is_empty(),
            }
        })
}
