package adminapi

import "net/http"

// PathClock answers with the leader's clock.Status.
const PathClock = "/v1/clock"

func (a *API) clock(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	return v.Clock().Status(v.Time()), nil
}
