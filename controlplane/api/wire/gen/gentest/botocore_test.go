package gentest

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/api/wire/wiretest"
)

// The types of the generated list of services.
type (
	input  = query.Decodable
	output = protocol.Output
	table  = wiretest.Table

	service struct {
		*protocol.Service
		actions table
	}
)

func TestDecodeWhatBotocoreSends(t *testing.T) {
	for _, s := range services {
		t.Run(s.Name, func(t *testing.T) { wiretest.Requests(t, s.Service, s.actions) })
	}
}

func TestBotocoreReadsWhatWeEncode(t *testing.T) {
	for _, s := range services {
		t.Run(s.Name, func(t *testing.T) { wiretest.Answers(t, s.Service, s.actions) })
	}
}
