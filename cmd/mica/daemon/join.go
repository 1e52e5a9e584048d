package daemon

import (
	"context"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// joinServer makes this machine a server of the cluster that cfg.Join names.
func joinServer(ctx context.Context, cfg *settings.Config) error {
	token, addresses, err := cfg.ParseJoin()
	if err != nil {
		return err
	}
	address, err := advertise(cfg.ClusterListen, cfg.ClusterAdvertise)
	if err != nil {
		return err
	}
	id, err := keptID(filepath.Join(cfg.DataDir, "server-id"), ids.Server)
	if err != nil {
		return err
	}
	name, err := os.Hostname()
	if err != nil {
		return err
	}
	request := join.Request{Role: pki.RoleServer, ID: id, Address: address, Name: name, Version: Version, Schema: store.Schema}
	request.Witness = cfg.Witness
	if cfg.Witness {
		request.Instance = ownInstance()
	}
	if err := cluster.WriteMark(cfg.DataDir, &cluster.LogMark{Awaits: cluster.FromOthers}); err != nil {
		return err
	}
	_, err = pki.Join(cfg.PKIDir(), func(csr []byte) (leaf, root []byte, err error) {
		request.CSR = csr
		answer, err := join.Do(ctx, addresses, token, request)
		if err != nil {
			return nil, nil, err
		}
		if _, err := pki.Install(cfg.PKIDir(), answer.Authority, answer.AuthorityKey); err != nil {
			return nil, nil, err
		}
		err = errors.Join(atomicfile.Write(cfg.StoredFile(), answer.Settings, 0o600), cluster.WriteRoster(cfg.DataDir, answer.Roster))
		if err == nil && cfg.Witness {
			err = cfg.Store(settings.WitnessSetting, true)
		}
		if err != nil {
			return nil, nil, err
		}
		block, _ := pem.Decode(answer.Authority)
		return answer.Certificate, block.Bytes, nil
	})
	if err != nil {
		return fmt.Errorf("join: %w", err)
	}
	return nil
}

// advertise returns the address at which other members reach a listener.
func advertise(listen, given string) (string, error) {
	host, port, err := net.SplitHostPort(listen)
	if err != nil {
		return "", fmt.Errorf("cluster-listen: %w", err)
	}
	if given != "" {
		if _, _, err := net.SplitHostPort(given); err != nil {
			given = net.JoinHostPort(given, port)
		}
		return given, nil
	}
	if ip := net.ParseIP(host); host != "" && (ip == nil || !ip.IsUnspecified()) {
		return listen, nil
	}
	addresses, err := net.InterfaceAddrs()
	if err != nil {
		return "", err
	}
	for _, a := range addresses {
		if n, ok := a.(*net.IPNet); ok && n.IP.To4() != nil && n.IP.IsGlobalUnicast() {
			return net.JoinHostPort(n.IP.String(), port), nil
		}
	}
	return "", errors.New("cluster-advertise: cannot find an address of this machine that other machines can reach; specify one")
}
