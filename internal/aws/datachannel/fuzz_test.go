package datachannel

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func FuzzMessage(f *testing.F) {
	boundedtest.Fuzz(f, func(t *testing.T, text string) {
		m, err := ReadMessage(strings.NewReader(text))
		if err == nil && (len(m.payload()) > maxPayload || m.acknowledgement().kind() != kindAck) {
			t.Errorf("the message is %q", m)
		}
	}, string(newMessage(kindInput, 1, typeData, []byte("ls\n"))))
}
