// Package harness runs the Go of a puzzle's program under a controller-runtime manager, and checks what it does.
// puzzle-operators.ts generates the program that calls Main.
package harness

import (
	"encoding/json"
	"fmt"
	"os"

	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
)

// Setup adds one generated reconciler to the manager.
type Setup func(ctrl.Manager, *Cloud) error

// Resource names a kind of the API server.
type Resource struct{ APIVersion, Kind, Resource string }

// Job is read from the standard input.
type Job struct {
	Kubeconfig string
	// Operator is an index into the argument of Main.
	Operator int
	Checks   []string
	Object   Resource
	// Child is nil if the level has no children.
	Child     *Resource
	HasBucket bool
}

// Main prints the reason for each failed check, as a JSON object. The manager's log goes to the standard error.
func Main(operators []Setup) {
	ctrl.SetLogger(klog.Background())
	var job Job
	must(json.NewDecoder(os.Stdin).Decode(&job))
	// This never falls back to the developer's own cluster.
	kubeconfig, err := os.ReadFile(job.Kubeconfig)
	must(err)
	config, err := clientcmd.RESTConfigFromKubeConfig(kubeconfig)
	must(err)
	config.QPS = -1

	failures := map[string]string{}
	for _, name := range job.Checks {
		check, found := checks[name]
		if !found {
			panic("unknown check: " + name)
		}
		fmt.Fprintln(os.Stderr, "Check:", name)
		if reason := runCheck(job, config, operators[job.Operator], check); reason != "" {
			failures[name] = string(reason)
		}
	}
	must(json.NewEncoder(os.Stdout).Encode(failures))
}

// must ends the program after an error of the harness itself, which must not count as a failed check.
func must(err error) {
	if err != nil {
		panic(err)
	}
}
