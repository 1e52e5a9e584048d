package vpc

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/recipe"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/crypto/vpnca"
)

// vpnClient is the record of a certificate that was issued. The private key is only in the client's profile.
type vpnClient struct {
	Name      string    `json:"name"`
	Serial    string    `json:"serial"`
	Added     time.Time `json:"added"`
	Revoked   bool      `json:"revoked"`
	Addresses []string  `json:"addresses,omitempty"` // of its open connections; not stored
}

func validClient(name string) func(vpnClient) bool {
	return func(c vpnClient) bool { return c.Name == name && !c.Revoked }
}

func (v *vpn) clientsPath() string {
	return recipe.VPNParameters + "/" + *v.ClientVpnEndpointId + "/clients"
}

func (v *vpn) clientParameter(serial string) string { return v.clientsPath() + "/" + serial }

func (v *vpn) deleteParameter(ctx context.Context, name string) error {
	return client.Call(ctx, v.api, &ssm.DeleteParametersRequest{Names: []string{name}}) // it may be missing
}

func (v *vpn) authority(ctx context.Context) (*vpnca.Authority, error) {
	name := recipe.AuthorityParameter(*v.ClientVpnEndpointId)
	out, err := client.Do(ctx, v.api, &ssm.GetParameterRequest{Name: &name, WithDecryption: new(true)})
	if err != nil {
		return nil, fmt.Errorf("read the certificate authority in %s: %w", name, err)
	}
	return vpnca.Parse(*out.Parameter.Value)
}

// clients returns all certificates that were issued, oldest first.
func (v *vpn) clients(ctx context.Context) ([]vpnClient, error) {
	records, err := client.All(ctx, v.api, &ssm.GetParametersByPathRequest{Path: new(v.clientsPath())},
		func(page *ssm.GetParametersByPathResult) []*ssm.Parameter { return page.Parameters })

	all := make([]vpnClient, len(records))
	for n, p := range records {
		if err := json.Unmarshal([]byte(*p.Value), &all[n]); err != nil {
			return nil, fmt.Errorf("read the parameter %s: %w", *p.Name, err)
		}
	}
	slices.SortFunc(all, func(a, b vpnClient) int { return a.Added.Compare(b.Added) })
	return all, err
}

func (v *vpn) putClient(ctx context.Context, c vpnClient) error {
	text, err := json.Marshal(c)
	if err != nil {
		return err
	}
	return client.Call(ctx, v.api, &ssm.PutParameterRequest{
		Name: new(v.clientParameter(c.Serial)), Type: new("String"), Value: new(string(text)), Overwrite: new(true),
	})
}

// issue returns a new client's certificate. It is recorded first, so that every certificate in use can be revoked.
func (v *vpn) issue(ctx context.Context, name string) (certificate vpnca.Certificate, err error) {
	clients, err := v.clients(ctx)
	if err != nil {
		return certificate, err
	}
	if slices.ContainsFunc(clients, validClient(name)) {
		return certificate,
			fmt.Errorf("the client %s exists already; choose another name, or run `mica vpn revoke %[1]s` first", name)
	}
	authority, err := v.authority(ctx)
	if err != nil {
		return certificate, err
	}
	if certificate, err = authority.Client(name); err != nil {
		return certificate, err
	}
	return certificate, v.putClient(ctx, vpnClient{Name: name, Serial: certificate.Serial, Added: time.Now().UTC()})
}

// revoke marks a name's certificates as revoked, and imports the list. Repeating it repairs an interrupted attempt.
func (v *vpn) revoke(ctx context.Context, name string) error {
	authority, err := v.authority(ctx)
	if err != nil {
		return err
	}
	clients, err := v.clients(ctx)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(clients, func(c vpnClient) bool { return c.Name == name }) {
		return fmt.Errorf("the VPN has no client %q; `mica vpn ls` lists the clients", name)
	}
	for _, c := range clients {
		if validClient(name)(c) {
			c.Revoked = true
			if err := v.putClient(ctx, c); err != nil {
				return err
			}
		}
	}
	if err := v.importRevocations(ctx, authority); err != nil {
		return fmt.Errorf("%s can still connect; run this command again: %w", name, err)
	}
	if err := v.awaitDisconnection(ctx, name); err != nil {
		return fmt.Errorf("the certificate is revoked, "+
			"but %s may keep its access until the endpoint's host has the revocation list: %w", name, err)
	}
	return nil
}

// awaitDisconnection waits until the endpoint's host reports no connection of a client. OpenVPN outlives its agent, and
// keeps the old revocation list while the agent is down.
func (v *vpn) awaitDisconnection(ctx context.Context, name string) error {
	if ptr.Val(v.Status.Message) != "" { // the API lists no connections for a server whose host is down
		return errors.New(v.unavailable())
	}
	ctx, cancel := context.WithTimeout(ctx, recipe.VPNStartLimit)
	defer cancel()

	defer cli.BeginActivity("Waiting for the VPN server to disconnect " + name)()
	err := backoff.Quick.Poll(ctx, func() (bool, error) {
		revoked := []vpnClient{{Name: name}}
		err := v.addConnections(ctx, revoked)
		return len(revoked[0].Addresses) == 0, err
	})
	if err != nil && ctx.Err() != nil {
		return errors.New("the client is still connected")
	}
	return err
}

// importRevocations reads the records again after each import. Otherwise it could overwrite the list of a command that
// revokes another client at the same time.
func (v *vpn) importRevocations(ctx context.Context, authority *vpnca.Authority) error {
	for imported := []string(nil); ; {
		clients, err := v.clients(ctx)
		if err != nil {
			return err
		}
		var serials []string
		for _, c := range clients {
			if c.Revoked {
				serials = append(serials, c.Serial)
			}
		}
		if slices.Equal(serials, imported) {
			return nil
		}
		list, err := authority.RevocationList(serials...)
		if err != nil {
			return err
		}
		err = client.Call(ctx, v.api, &gen.ImportClientVpnClientCertificateRevocationListRequest{
			ClientVpnEndpointId: v.ClientVpnEndpointId, CertificateRevocationList: &list,
		})
		if err != nil {
			return err
		}
		imported = serials
	}
}
