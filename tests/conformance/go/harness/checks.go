package harness

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// The checks know nothing of the operator's names and labels. They only observe what appears and disappears.
var checks = map[string]func(*world){
	"cleanup":           cleanup,
	"terminating owner": terminatingOwner,
	"two namespaces":    twoNamespaces,
	"foreign objects":   foreignObjects,
	"built-in names":    builtInNames,
	"long names":        longNames,
	"deleted children":  deletedChildren,
	"refused create":    refusedCreate,
	"lost response":     lostResponse,
	"stale cache":       staleCache,
	"outage":            outage,
}

// provide creates an object, and waits until its resources exist in addition to those of the other objects.
func (w *world) provide(namespace, name string) (created object) {
	settle(func() { created = w.create(namespace, name) })
	w.awaitResources(len(w.list(w.Object)))
	return created
}

// finish deletes all objects, and waits until nothing is left.
func (w *world) finish() {
	w.remove(w.list(w.Object)...)
	w.awaitInventory(nil)
}

// Nothing is left after either kind of deletion, even if the cloud refuses the first attempts.
func cleanup(w *world) {
	for _, policy := range []metav1.DeletionPropagation{metav1.DeletePropagationBackground, metav1.DeletePropagationForeground} {
		orders := w.provide("shop", "orders")
		w.cloud.refusesWrites.Store(true)
		settle(func() { must(w.user.Delete(ctx, orders, client.PropagationPolicy(policy))) })
		w.cloud.refusesWrites.Store(false)
		await(func() string { return unless(len(w.list(w.Object)) == 0, "the object stays Terminating") })
		w.awaitInventory(nil)
	}
}

// Another controller's finalizer holds the object. The operator keeps that finalizer, and creates nothing again.
func terminatingOwner(w *world) {
	orders := w.provide("shop", "orders")
	const backupFinalizer = "example.com/backup"
	must(w.user.Get(ctx, client.ObjectKeyFromObject(orders), orders))
	w.setFinalizers(orders, append(orders.GetFinalizers(), backupFinalizer))
	settle(func() { must(w.user.Delete(ctx, orders)) })
	for _, child := range w.children() {
		settle(func() { must(w.user.Delete(ctx, child)) })
	}
	w.awaitInventory(nil)
	await(func() string {
		left := w.list(w.Object)
		return unless(len(left) == 1 && slices.Equal(left[0].GetFinalizers(), []string{backupFinalizer}), "the wrong finalizers are left")
	})
	w.setFinalizers(orders, nil)
	w.finish()
}

func twoNamespaces(w *world) {
	w.provide("shop", "orders")
	ofShop := w.inventory()
	staging := w.provide("staging", "orders")
	settle(func() { w.remove(staging) })
	w.awaitInventory(ofShop)
	w.finish()
}

// Someone else has the names that the operator wants. It leaves them alone, and gets them once they are free.
func foreignObjects(w *world) {
	w.provide("shop", "orders")
	children, buckets := w.children(), w.cloud.list()
	settle(w.finish)
	for index, child := range children {
		children[index] = newObject(*w.Child, child.GetNamespace(), child.GetName())
		must(w.user.Create(ctx, children[index]))
	}
	for id := range buckets {
		_, err := w.cloud.CreateBucket(ctx, id, "someone else")
		must(err)
	}
	foreign := w.inventory()

	var orders object
	settle(func() { orders = w.create("shop", "orders") })
	must(w.user.Get(ctx, client.ObjectKeyFromObject(orders), orders))
	if status, _ := orders.Object["status"].(map[string]any); status["bucket"] != nil {
		fail("the status names the foreign bucket %s", status["bucket"])
	}
	settle(func() { w.remove(orders) })
	w.awaitInventory(foreign)
	for _, child := range children {
		if !slices.ContainsFunc(w.children(), func(now object) bool { return now.GetResourceVersion() == child.GetResourceVersion() }) {
			fail("the foreign %s was changed", child.GetKind())
		}
	}

	settle(func() { w.create("shop", "orders") })
	for _, child := range children {
		must(w.user.Delete(ctx, child))
	}
	for id := range buckets {
		must(w.cloud.DeleteBucket(ctx, id))
	}
	w.awaitResources(1)
	w.finish()
}

func builtInNames(w *world) {
	for _, name := range []string{"view", "edit"} {
		if !slices.ContainsFunc(w.existing, func(role object) bool { return role.GetName() == name }) {
			panic("the cluster has no ClusterRole " + name)
		}
		settle(func() { w.create("shop", name) })
		created := len(w.children())
		settle(w.finish)
		for _, lost := range w.lostObjects() {
			fail("the built-in ClusterRole %s was deleted", lost.GetName())
		}
		if created != 1 {
			fail("the object %s had %d children", name, created)
		}
	}
}

// The names have the maximum length, and differ only at the end.
func longNames(w *world) {
	for _, last := range []string{"a", "b"} {
		w.provide("shop", strings.Repeat("x", 252)+last)
	}
	w.replaceChildren()
	w.finish()
}

func deletedChildren(w *world) {
	const count = 40
	w.network.delaysResponses.Store(true)
	settle(func() {
		for index := range count {
			w.create("shop", fmt.Sprint("web-", index))
		}
		w.awaitResources(count)
	})
	w.replaceChildren()
	w.finish()
}

// replaceChildren deletes every child, and waits until each has exactly one replacement.
func (w *world) replaceChildren() {
	children := w.children()
	if len(children) == 0 {
		return
	}
	settle(func() {
		for _, child := range children {
			must(w.user.Delete(ctx, child))
		}
	})
	await(func() string {
		count := len(without(w.children(), children))
		return unless(count == len(children), fmt.Sprintf("%d deleted children have %d replacements", len(children), count))
	})
}

func refusedCreate(w *world) {
	w.network.refusesCreates.Store(true)
	w.cloud.refusesWrites.Store(true)
	settle(func() { w.create("shop", "orders") })
	w.awaitResources(0)
	// The child is refused even if the operator only reaches it after the bucket.
	if w.HasBucket {
		settle(func() { w.cloud.refusesWrites.Store(false) })
	}
	w.network.refusesCreates.Store(false)
	w.awaitResources(1)
	w.finish()
}

// A creation succeeds, but the operator gets an error. Its retry comes before the watch event.
func lostResponse(w *world) {
	w.network.holdsEvents.Store(true)
	w.network.losesNextResponse.Store(true)
	w.cloud.losesNextResponse.Store(true)
	w.provide("shop", "orders")
	w.network.holdsEvents.Store(false)
	w.finish()
}

// The object is created, edited and deleted before the cache has its child.
func staleCache(w *world) {
	w.network.holdsEvents.Store(true)
	orders := w.provide("shop", "orders")
	edit := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"revision":2}}`))
	settle(func() { must(w.user.Patch(ctx, orders, edit)) })
	w.awaitResources(1)
	w.finish()
}

// The operator can neither create its child nor find out whether it did.
func outage(w *world) {
	w.network.isDown.Store(true)
	settle(func() { w.create("shop", "orders") })
	w.network.isDown.Store(false)
	w.awaitResources(1)
	w.finish()
}
