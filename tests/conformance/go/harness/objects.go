package harness

import (
	"encoding/json"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

type object = *unstructured.Unstructured

func newObject(resource Resource, namespace, name string) object {
	created := &unstructured.Unstructured{}
	created.SetAPIVersion(resource.APIVersion)
	created.SetKind(resource.Kind)
	created.SetNamespace(namespace)
	created.SetName(name)
	if resource.Kind == "Pod" {
		created.Object["spec"] = map[string]any{"containers": []any{map[string]any{"name": "main", "image": "example/app:1"}}}
	}
	return created
}

func (w *world) list(resource Resource) (objects []object) {
	list := &unstructured.UnstructuredList{}
	list.SetAPIVersion(resource.APIVersion)
	list.SetKind(resource.Kind + "List")
	must(w.user.List(ctx, list))
	for index := range list.Items {
		objects = append(objects, &list.Items[index])
	}
	return objects
}

// create creates an object of the reconciled kind.
func (w *world) create(namespace, name string) object {
	created := newObject(w.Object, namespace, name)
	must(w.user.Create(ctx, created))
	return created
}

func (w *world) setFinalizers(target object, finalizers []string) {
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"finalizers": finalizers}})
	must(err)
	must(client.IgnoreNotFound(w.user.Patch(ctx, target, client.RawPatch(types.MergePatchType, patch))))
}

// remove deletes the objects, and waits until their finalizers have let them go.
func (w *world) remove(objects ...object) {
	for _, target := range objects {
		must(client.IgnoreNotFound(w.user.Delete(ctx, target)))
	}
	await(func() string {
		left := len(objects) - len(without(objects, w.list(w.Object)))
		return unless(left == 0, fmt.Sprintf("%d of %d objects stay Terminating", left, len(objects)))
	})
}

// children returns the objects of the child's kind that appeared during the check, whatever their names and labels.
func (w *world) children() []object {
	if w.Child == nil {
		return nil
	}
	return without(w.list(*w.Child), w.existing)
}

// inventory describes the children and buckets. The description changes if one of them is replaced.
func (w *world) inventory() (lines []string) {
	for _, child := range w.children() {
		lines = append(lines, fmt.Sprintf("%s %s (UID %s)", child.GetKind(), client.ObjectKeyFromObject(child), child.GetUID()))
	}
	for id, bucket := range w.cloud.list() {
		lines = append(lines, fmt.Sprintf("bucket %s (number %d)", id, bucket.serial))
	}
	slices.Sort(lines)
	return lines
}

func (w *world) awaitInventory(expected []string) {
	await(func() string {
		actual := w.inventory()
		return unless(slices.Equal(actual, expected), fmt.Sprintf("found %q, but expected %q", actual, expected))
	})
}

// awaitResources waits until the children and buckets of this many objects exist, and no others.
func (w *world) awaitResources(objects int) {
	await(func() string {
		if count := len(w.children()); w.Child != nil && count != objects {
			return fmt.Sprintf("%d objects have %d children", objects, count)
		}
		count := len(w.cloud.list())
		return unless(!w.HasBucket || count == objects, fmt.Sprintf("%d objects have %d buckets", objects, count))
	})
}
