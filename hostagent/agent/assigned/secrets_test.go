package assigned

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// User data is not stored as plaintext in any of the agent's files, and survives a restart. Data saved before a key
// existed can still be read.
func TestUserDataIsSealed(t *testing.T) {
	dir, keys := t.TempDir(), seal.New()
	item := func(epoch int64, data string) *agentpb.Item {
		out := proto.CloneOf(bootItem(epoch, 0))
		out.GetBoot().Metadata = &agentpb.Metadata{UserData: []byte(data)}
		return out
	}
	a := &Set{opts: Options{Path: filepath.Join(dir, "assignments"), Keys: keys}}
	for _, u := range []*agentpb.Update{
		{Complete: true, Seq: 1, Put: []*agentpb.Item{item(1, "planted-one")}},
		{Seq: 2, Put: []*agentpb.Item{item(2, "planted-two")}},
	} {
		if _, err := a.Apply(u); err != nil {
			t.Fatal(err)
		}
	}
	files, err := os.ReadDir(dir)
	if err != nil || len(files) == 0 {
		t.Fatal(files, err)
	}
	for _, f := range files {
		if b, err := os.ReadFile(filepath.Join(dir, f.Name())); err != nil || bytes.Contains(b, []byte("planted")) {
			t.Errorf("%s has the user data, %v", f.Name(), err)
		}
	}
	again := &Set{opts: Options{Path: a.opts.Path, Keys: keys}}
	if err := again.load(); err != nil || string(again.Boot(instance).GetMetadata().GetUserData()) != "planted-two" {
		t.Errorf("read back: %v, %v", again.Boot(instance), err)
	}
	if err := (&Set{opts: Options{Path: a.opts.Path, Keys: seal.New()}}).load(); err == nil {
		t.Error("another key opens it")
	}
	plain := &Set{opts: Options{Path: filepath.Join(dir, "plain")}}
	if _, err := plain.Apply(&agentpb.Update{Complete: true, Seq: 1, Put: []*agentpb.Item{item(1, "planted")}}); err != nil {
		t.Fatal(err)
	}
	again = &Set{opts: Options{Path: plain.opts.Path, Keys: keys}}
	if err := again.load(); err != nil || string(again.Boot(instance).GetMetadata().GetUserData()) != "planted" {
		t.Errorf("of before there was a key: %v", err)
	}
}

func TestTunnelKeysAreSealed(t *testing.T) {
	key := []byte("planted")
	item := &agentpb.Item{Key: "box/vgw-1", Value: &agentpb.Item_RouterBox{RouterBox: &agentpb.RouterBox{Tunnels: []*agentpb.VPNTunnel{
		{Engine: &agentpb.VPNTunnel_Wireguard{Wireguard: &agentpb.VPNTunnel_WireGuard{PrivateKey: key, PresharedKey: key}}},
		{Engine: &agentpb.VPNTunnel_Ipsec{Ipsec: &agentpb.VPNTunnel_IPsec{PresharedKey: key}}},
	}}}}

	options := Options{Path: filepath.Join(t.TempDir(), "assignments"), Keys: seal.New()}
	_, err := (&Set{opts: options}).Apply(&agentpb.Update{Complete: true, Seq: 1, Put: []*agentpb.Item{item}})
	require.NoError(t, err)

	if text, err := os.ReadFile(options.Path); err != nil || bytes.Contains(text, key) {
		t.Errorf("the file has a key, or is missing: %v", err)
	}

	restarted := &Set{opts: options}
	require.NoError(t, restarted.load())
	if got := restarted.Item(item.Key); !proto.Equal(got, item) {
		t.Errorf("read back: %v", got)
	}
}
