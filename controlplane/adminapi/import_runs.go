package adminapi

import (
	"encoding/json"
	"errors"
	"io"
	"net/http"

	"github.com/micacloud/mica/controlplane/importrun"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// PathImports has the runs of `mica import` that the console has started. Each server has its own.
const PathImports = "/v1/imports"

func (s *Server) registerImports(handle func(pattern string, h http.HandlerFunc)) {
	handle("POST "+PathImports+"/keys", withBody(func(r *http.Request, in importrun.Source) (any, error) {
		return s.Imports.Keys(r.Context(), in)
	}))
	handle("POST "+PathImports+"/machines", withBody(func(r *http.Request, in importrun.Source) (any, error) {
		return s.Imports.Machines(r.Context(), in)
	}))
	handle("POST "+PathImports+"/plan", withBody(func(r *http.Request, in importrun.Request) (any, error) {
		return s.Imports.Plan(r.Context(), in)
	}))

	handle("GET "+PathImports, answer(func(*http.Request) (any, error) {
		return s.Imports.Runs(), nil
	}))
	handle("POST "+PathImports, withBody(func(_ *http.Request, in importrun.Request) (any, error) {
		return s.Imports.Start(in)
	}))
	handle("POST "+PathImports+"/{id}/resume", answer(s.resumeImport))
	handle("DELETE "+PathImports+"/{id}", answer(func(r *http.Request) (any, error) {
		return nil, s.Imports.Delete(r.Context(), r.PathValue("id"))
	}))
}

// resumeImport needs a body only for a source with a password.
func (s *Server) resumeImport(r *http.Request) (any, error) {
	var in struct {
		Password string `json:"password"`
	}
	err := json.NewDecoder(http.MaxBytesReader(nil, r.Body, 1<<16)).Decode(&in)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, apierr.New("InvalidRequest", "Invalid request: %v", err)
	}

	return nil, s.Imports.Resume(r.PathValue("id"), in.Password)
}
