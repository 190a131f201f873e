package harness

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
)

const (
	pollInterval = 30 * time.Millisecond
	// quietPeriod is the time without a reconcile after which the operator counts as settled.
	quietPeriod = 300 * time.Millisecond
	// patience is the time without progress after which a wait fails.
	patience = 15 * time.Second
)

var ctx = context.Background()

// world is what one check works with: a new manager and cloud, and the shared control plane.
type world struct {
	Job
	// user reads from and writes to the API server, without faults.
	user    client.Client
	cloud   *Cloud
	network *network
	// existing has the objects of the child's kind from before the check, such as the built-in ClusterRoles.
	existing []object
}

// failure is the panic that ends a failed check.
type failure string

func fail(format string, arguments ...any) {
	panic(failure(fmt.Sprintf(format, arguments...)))
}

// runCheck returns why the check failed, or an empty string. It leaves the cluster as it was.
func runCheck(job Job, restConfig *rest.Config, setup Setup, check func(*world)) (reason failure) {
	user, err := client.New(restConfig, client.Options{})
	must(err)
	w := &world{Job: job, user: user, cloud: &Cloud{buckets: map[string]bucket{}}, network: &network{}}
	if job.Child != nil {
		w.network.childResource = job.Child.Resource
		w.existing = w.list(*job.Child)
	}
	defer w.restore()
	defer w.startManager(restConfig, setup)()
	defer func() {
		switch value := recover().(type) {
		case nil:
		case failure:
			reason = value
		default:
			panic(value)
		}
	}()
	await(func() string {
		return unless(job.Child == nil || w.network.watchesChildren.Load(), "the operator does not watch its children")
	})
	check(w)
	return ""
}

func (w *world) startManager(restConfig *rest.Config, setup Setup) (stop func()) {
	restConfig = rest.CopyConfig(restConfig)
	restConfig.Wrap(func(next http.RoundTripper) http.RoundTripper {
		w.network.next = next
		return w.network
	})
	kinds, skipNameValidation := runtime.NewScheme(), true
	must(scheme.AddToScheme(kinds))
	manager, err := ctrl.NewManager(restConfig, ctrl.Options{
		Scheme:     kinds,
		Metrics:    server.Options{BindAddress: "0"},
		Controller: config.Controller{SkipNameValidation: &skipNameValidation},
	})
	must(err)
	must(setup(manager, w.cloud))
	running, cancel := context.WithCancel(ctx)
	stopped := make(chan error)
	go func() { stopped <- manager.Start(running) }()
	return func() {
		w.network.holdsEvents.Store(false)
		cancel()
		must(<-stopped)
	}
}

// restore removes what the check left, and brings back any built-in object that the operator deleted.
func (w *world) restore() {
	for _, left := range append(w.list(w.Object), w.children()...) {
		w.setFinalizers(left, nil)
		must(client.IgnoreNotFound(w.user.Delete(ctx, left)))
	}
	for _, lost := range w.lostObjects() {
		lost.SetResourceVersion("")
		must(client.IgnoreAlreadyExists(w.user.Create(ctx, lost)))
	}
}

// lostObjects returns the objects from before the check that no longer exist.
func (w *world) lostObjects() []object {
	if w.Child == nil {
		return nil
	}
	return without(w.existing, w.list(*w.Child))
}

func without(objects, excluded []object) []object {
	return slices.DeleteFunc(slices.Clone(objects), func(candidate object) bool {
		return slices.ContainsFunc(excluded, func(other object) bool { return other.GetUID() == candidate.GetUID() })
	})
}

// settle performs the action, and waits until the operator has reconciled and then has paused.
func settle(action func()) {
	const total = "controller_runtime_reconcile_total"
	count := metric(total)
	action()
	await(func() string { return unless(metric(total) > count, "the operator did not reconcile") })
	await(func() string {
		count = metric(total)
		time.Sleep(quietPeriod)
		return unless(metric("controller_runtime_active_workers") == 0 && metric(total) == count, "the operator never pauses")
	})
}

// metric returns the sum of a counter or gauge of controller-runtime.
func metric(name string) (sum float64) {
	families, err := metrics.Registry.Gather()
	must(err)
	for _, family := range families {
		if family.GetName() == name {
			for _, sample := range family.Metric {
				sum += sample.GetCounter().GetValue() + sample.GetGauge().GetValue()
			}
		}
	}
	return sum
}

// await polls until there is no problem. A problem that it has not seen before counts as progress.
func await(findProblem func() string) {
	seen := map[string]bool{}
	var deadline time.Time
	for problem := findProblem(); problem != ""; problem = findProblem() {
		if !seen[problem] && len(seen) < 100 {
			seen[problem], deadline = true, time.Now().Add(patience)
		} else if time.Now().After(deadline) {
			fail("%s", problem)
		}
		time.Sleep(pollInterval)
	}
}

func unless(isFine bool, problem string) string {
	if isFine {
		return ""
	}
	return problem
}
