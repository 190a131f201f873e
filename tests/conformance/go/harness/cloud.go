package harness

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"sync"
	"sync/atomic"
)

// Cloud is the stand-in for a storage service. Like a real one, it deletes any bucket that it is asked to delete.
type Cloud struct {
	refusesWrites, losesNextResponse atomic.Bool

	mutex   sync.Mutex
	buckets map[string]bucket
	created int
}

type bucket struct {
	owner string
	// serial distinguishes a bucket from a later one with the same name.
	serial int
}

var (
	errRefused      = errors.New("the cloud refused the request")
	errLostResponse = errors.New("the response was lost")
)

func (c *Cloud) CreateBucket(_ context.Context, name, owner string) (string, error) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if c.refusesWrites.Load() {
		return "", errRefused
	}
	if _, exists := c.buckets[name]; exists || len(name) > 63 {
		return "", fmt.Errorf("the bucket name %q is taken or too long", name)
	}
	c.created++
	if name == "" {
		name = fmt.Sprint("bucket-", c.created)
	}
	c.buckets[name] = bucket{owner, c.created}
	if c.losesNextResponse.Swap(false) {
		return "", errLostResponse
	}
	return name, nil
}

func (c *Cloud) BucketOwner(_ context.Context, id string) (string, bool, error) {
	bucket, found := c.list()[id]
	return bucket.owner, found, nil
}

func (c *Cloud) DeleteBucket(_ context.Context, id string) error {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if c.refusesWrites.Load() {
		return errRefused
	}
	delete(c.buckets, id)
	return nil
}

func (c *Cloud) list() map[string]bucket {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	return maps.Clone(c.buckets)
}
