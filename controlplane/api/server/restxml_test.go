package server

import (
	"log/slog"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/require"
)

// TestForwardedRESTXML: a follower gives the same status, headers and document as the leader.
func TestForwardedRESTXML(t *testing.T) {
	registry := wire.NewRegistry[*action.Call](wire.EC2, route53.Service)
	spec := func(name string) wire.Spec { return wire.Spec{Service: "route53", Name: name, Mutates: true} }
	wire.Handle(registry, spec("CreateHostedZone"), func(_ *action.Call, in *route53.CreateHostedZoneRequest) (*route53.CreateHostedZoneResponse, error) {
		return &route53.CreateHostedZoneResponse{Location: new("/Z1"), HostedZone: &route53.HostedZone{CallerReference: in.CallerReference}}, nil
	})
	wire.Handle(registry, spec("UpdateHostedZoneComment"),
		func(_ *action.Call, in *route53.UpdateHostedZoneCommentRequest) (*route53.UpdateHostedZoneCommentResponse, error) {
			return &route53.UpdateHostedZoneCommentResponse{HostedZone: &route53.HostedZone{Id: in.Id, Name: in.Comment}}, nil
		})
	wire.Handle(registry, spec("DeleteHealthCheck"), func(_ *action.Call, in *route53.DeleteHealthCheckRequest) (*route53.DeleteHealthCheckResponse, error) {
		if *in.HealthCheckId != "known" {
			return nil, apierr.WithStatus(404, "NoSuchHealthCheck", "No <%s>.", *in.HealthCheckId)
		}
		return nil, nil
	})
	db := store.NewMemory()
	open := func(cfg Config) *Server {
		cfg.Regions, cfg.Log = []string{"eu-central-1"}, slog.New(slog.DiscardHandler)
		s, err := New(cfg, db, registry, scoped{})
		require.NoError(t, err)
		return s
	}
	leader := open(Config{})
	for _, c := range []struct {
		method, path, body string
		status             int
		says, location     string
	}{
		{
			"POST", "hostedzone", "<CreateHostedZoneRequest><Name>a</Name><CallerReference>&lt;\n\n</CallerReference></CreateHostedZoneRequest>",
			201, "<HostedZone><CallerReference>&lt;", "/Z1",
		},
		{
			"POST", "hostedzone/Z1", "<UpdateHostedZoneCommentRequest><Comment>a\n\nb</Comment></UpdateHostedZoneCommentRequest>",
			200, "<Id>Z1</Id>", "",
		},
		{"DELETE", "healthcheck/known", "", 200, "></DeleteHealthCheckResponse>", ""},
		{"DELETE", "healthcheck/other", "", 404, "<Code>NoSuchHealthCheck</Code>", ""},
	} {
		var documents []string
		for _, s := range []*Server{leader, open(Config{Cluster: follower{t, leader}})} {
			r, w := httptest.NewRequest(c.method, "/2013-04-01/"+c.path, strings.NewReader(c.body)), httptest.NewRecorder()
			r.Header.Set("Authorization", "AWS4-HMAC-SHA256 Credential=AK/20261121/us-east-1/route53/aws4_request")
			s.ServeHTTP(w, r)
			if w.Code != c.status || !strings.Contains(w.Body.String(), c.says) || w.Header().Get("Location") != c.location {
				t.Errorf("%s %s: %d %v %q", c.method, c.path, w.Code, w.Header(), w.Body)
			}
			document, _, _ := strings.Cut(w.Body.String(), "<RequestId>")
			documents = append(documents, document)
		}
		if documents[0] != documents[1] {
			t.Errorf("%s %s: the leader and the follower answered %q", c.method, c.path, documents)
		}
	}
}
