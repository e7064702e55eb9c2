package awssim

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
)

const adminPrefix = "/_sim/"

// Reset clears state, log, faults and delayed requests. The ID stays, and a used account gets new strangers.
func (s *Server) Reset() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.state = emptyState(s.state.ID)
	s.addStrangers()
	s.log = nil
	s.faults = nil
	s.settled = 0
	s.life++
	s.noteSaveError(s.states.dropLog())
	s.save()
}

func isAdmin(r *http.Request) bool { return strings.HasPrefix(r.URL.Path, adminPrefix) }

// adminHandler serves the paths under /_sim/. A browser's cross-site request carries an Origin and is refused.
func (s *Server) adminHandler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /_sim/log", func(w http.ResponseWriter, r *http.Request) {
		log := s.Log()
		if log == nil {
			log = []Request{}
		}
		writeAdmin(w, http.StatusOK, log)
	})
	mux.HandleFunc("GET /_sim/state", func(w http.ResponseWriter, r *http.Request) {
		state := s.State()
		for _, r := range state.Resources {
			r.dropHistory()
		}
		writeAdmin(w, http.StatusOK, state)
	})
	mux.HandleFunc("POST /_sim/faults", func(w http.ResponseWriter, r *http.Request) {
		adminEach(w, r, func(f Fault) error {
			s.AddFault(f)
			return nil
		})
	})
	mux.HandleFunc("DELETE /_sim/faults", func(w http.ResponseWriter, r *http.Request) {
		s.ClearFaults()
		writeAdmin(w, http.StatusOK, map[string]bool{"ok": true})
	})
	mux.HandleFunc("POST /_sim/reset", func(w http.ResponseWriter, r *http.Request) {
		s.Reset()
		writeAdmin(w, http.StatusOK, map[string]bool{"ok": true})
	})
	mux.HandleFunc("POST /_sim/actions", func(w http.ResponseWriter, r *http.Request) { adminEach(w, r, s.Do) })
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Origin") != "" {
			writeAdmin(w, http.StatusForbidden, map[string]string{"error": "requests from a web page are not served"})
			return
		}
		mux.ServeHTTP(w, r)
	})
}

// adminEach decodes one value or a list of them, strictly, and applies each. The first error ends it.
func adminEach[T any](w http.ResponseWriter, r *http.Request, apply func(T) error) {
	items, err := decodeEach[T](http.MaxBytesReader(w, r.Body, maxBody))
	for i := 0; err == nil && i < len(items); i++ {
		err = apply(items[i])
	}
	if err != nil {
		writeAdmin(w, http.StatusBadRequest, map[string]string{"error": err.Error()})
		return
	}
	writeAdmin(w, http.StatusOK, map[string]bool{"ok": true})
}

// decodeEach reads a JSON list, or one value as a list of one.
func decodeEach[T any](body io.Reader) ([]T, error) {
	var raw json.RawMessage
	if err := json.NewDecoder(body).Decode(&raw); err != nil {
		return nil, fmt.Errorf("decode body: %w", err)
	}
	if raw[0] != '[' {
		raw = slices.Concat([]byte("["), raw, []byte("]"))
	}
	var items []T
	if err := decodeStrictly(raw, &items); err != nil {
		return nil, fmt.Errorf("decode body: %w", err)
	}
	return items, nil
}

// decodeStrictly refuses unknown members, since a mistyped fault would pass for one that had no effect.
func decodeStrictly(b []byte, into any) error {
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	return d.Decode(into)
}

func writeAdmin(w http.ResponseWriter, status int, v any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	w.Write(append(mustJSON(v), '\n')) // the client may be gone
}
