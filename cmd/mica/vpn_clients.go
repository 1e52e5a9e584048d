package main

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/vpnca"
)

// vpnParameters is the path in Parameter Store below which each endpoint has its CA, and a record of each client.
const vpnParameters = "/mica/vpn"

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

// callJSON calls an action of a service with the JSON protocol. target is the service's prefix, a dot and the action.
func (c *awsClient) callJSON(ctx context.Context, service, target string, in map[string]any, out any) error {
	body, err := json.Marshal(in)
	if err != nil {
		return err
	}
	header := map[string]string{"Content-Type": "application/x-amz-json-1.1", "X-Amz-Target": target}
	if body, _, err = c.do(ctx, service, http.MethodPost, "/", header, body); err != nil {
		return fmt.Errorf("%s: %w", target[strings.IndexByte(target, '.')+1:], err)
	}
	if out == nil {
		return nil
	}
	return json.Unmarshal(body, out)
}

func (v *vpn) authorityParameter() string { return vpnParameters + "/" + v.ID + "/authority" }

func (v *vpn) clientsPath() string { return vpnParameters + "/" + v.ID + "/clients" }

func (v *vpn) clientParameter(serial string) string { return v.clientsPath() + "/" + serial }

func (v *vpn) putParameter(ctx context.Context, name, kind, value string) error {
	return v.api.callJSON(ctx, "ssm", "AmazonSSM.PutParameter", map[string]any{"Name": name, "Type": kind, "Value": value, "Overwrite": true}, nil)
}

func (v *vpn) deleteParameter(ctx context.Context, name string) error {
	return v.api.callJSON(ctx, "ssm", "AmazonSSM.DeleteParameters", map[string]any{"Names": []string{name}}, nil) // it may be missing
}

func (v *vpn) authority(ctx context.Context) (*vpnca.Authority, error) {
	var out struct{ Parameter struct{ Value string } }
	in := map[string]any{"Name": v.authorityParameter(), "WithDecryption": true}
	if err := v.api.callJSON(ctx, "ssm", "AmazonSSM.GetParameter", in, &out); err != nil {
		return nil, fmt.Errorf("read the certificate authority in %s: %w", v.authorityParameter(), err)
	}
	return vpnca.Parse(out.Parameter.Value)
}

// clients returns all certificates that were issued, oldest first.
func (v *vpn) clients(ctx context.Context) (all []vpnClient, err error) {
	for in := (map[string]any{"Path": v.clientsPath()}); ; {
		var out struct {
			Parameters []struct{ Name, Value string }
			NextToken  string
		}
		if err := v.api.callJSON(ctx, "ssm", "AmazonSSM.GetParametersByPath", in, &out); err != nil {
			return nil, err
		}
		for _, p := range out.Parameters {
			var c vpnClient
			if err := json.Unmarshal([]byte(p.Value), &c); err != nil {
				return nil, fmt.Errorf("read the parameter %s: %w", p.Name, err)
			}
			all = append(all, c)
		}
		if in["NextToken"] = out.NextToken; out.NextToken == "" {
			slices.SortFunc(all, func(a, b vpnClient) int { return a.Added.Compare(b.Added) })
			return all, nil
		}
	}
}

func (v *vpn) putClient(ctx context.Context, c vpnClient) error {
	text, err := json.Marshal(c)
	if err != nil {
		return err
	}
	return v.putParameter(ctx, v.clientParameter(c.Serial), "String", string(text))
}

// issue returns a new client's certificate. It is recorded first, so that every certificate in use can be revoked.
func (v *vpn) issue(ctx context.Context, name string) (certificate vpnca.Certificate, err error) {
	clients, err := v.clients(ctx)
	if err != nil {
		return certificate, err
	}
	if slices.ContainsFunc(clients, validClient(name)) {
		return certificate, fmt.Errorf("the client %s exists already; choose another name, or run `mica vpn revoke %[1]s` first", name)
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
	return v.importRevocations(ctx, authority)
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
		if err := v.ec2(ctx, "ImportClientVpnClientCertificateRevocationList", nil, "CertificateRevocationList", list); err != nil {
			return err
		}
		imported = serials
	}
}
