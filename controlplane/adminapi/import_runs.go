package adminapi

import (
	"net/http"

	"github.com/micacloud/mica/controlplane/importrun"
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
	handle("POST "+PathImports+"/{id}/resume", answer(func(r *http.Request) (any, error) {
		return nil, s.Imports.Resume(r.PathValue("id"))
	}))
	handle("DELETE "+PathImports+"/{id}", answer(func(r *http.Request) (any, error) {
		return nil, s.Imports.Delete(r.Context(), r.PathValue("id"))
	}))
}
