package harness

import (
	"errors"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"time"
)

// network is the operator's connection to the API server. Its faults affect only the requests for children.
type network struct {
	next          http.RoundTripper
	childResource string

	// refusesCreates sends each creation as a user without permissions, so that the API server refuses it.
	refusesCreates atomic.Bool
	// delaysResponses lets the watch event of a creation arrive before its response.
	delaysResponses   atomic.Bool
	losesNextResponse atomic.Bool
	// isDown fails new requests before they are sent.
	isDown      atomic.Bool
	holdsEvents atomic.Bool

	watchesChildren atomic.Bool
}

func (n *network) RoundTrip(request *http.Request) (*http.Response, error) {
	if n.childResource == "" || !strings.Contains(request.URL.Path+"/", "/"+n.childResource+"/") {
		return n.next.RoundTrip(request)
	}
	if n.isDown.Load() {
		return nil, errors.New("the API server cannot be reached")
	}
	isCreate := request.Method == http.MethodPost
	if isCreate && n.refusesCreates.Load() {
		request = request.Clone(request.Context())
		request.Header.Set("Impersonate-User", "restricted")
	}
	response, err := n.next.RoundTrip(request)
	switch {
	case err != nil:
	case request.URL.Query().Get("watch") == "true":
		response.Body = &heldBody{response.Body, &n.holdsEvents}
		n.watchesChildren.Store(true)
	case isCreate && n.losesNextResponse.Swap(false):
		response.Body.Close()
		return nil, errLostResponse
	case isCreate && n.delaysResponses.Load():
		time.Sleep(20 * time.Millisecond)
	}
	return response, err
}

type heldBody struct {
	io.ReadCloser
	isHeld *atomic.Bool
}

func (b *heldBody) Read(buffer []byte) (int, error) {
	count, err := b.ReadCloser.Read(buffer)
	for err == nil && b.isHeld.Load() {
		time.Sleep(pollInterval)
	}
	return count, err
}
