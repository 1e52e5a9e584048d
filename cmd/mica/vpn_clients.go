package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/crypto/vpnca"
)

// vpnParameters is the path in Parameter Store below which each endpoint has its CA, and a record of each client.
const vpnParameters = "/mica/vpn"

// vpnKeyAlias names the KMS key that encrypts the CAs of an account and region. Parameter Store's default key needs no
// permission, so with that key ReadOnlyAccess would be enough to issue certificates.
const vpnKeyAlias = "alias/mica-vpn"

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

// ensureKey creates the key of vpnKeyAlias unless it exists.
func (v *vpn) ensureKey(ctx context.Context) error {
	err := v.api.callJSON(ctx, "kms", "TrentService.DescribeKey", map[string]any{"KeyId": vpnKeyAlias}, nil)
	if !apierr.Is(err, "NotFoundException") {
		return err
	}
	var out struct{ KeyMetadata struct{ Arn string } }
	in := map[string]any{"Description": "Encrypts the certificate authorities of mica vpn"}
	if err := v.api.callJSON(ctx, "kms", "TrentService.CreateKey", in, &out); err != nil {
		return err
	}
	in = map[string]any{"AliasName": vpnKeyAlias, "TargetKeyId": out.KeyMetadata.Arn}
	if err := v.api.callJSON(ctx, "kms", "TrentService.CreateAlias", in, nil); !apierr.Is(err, "AlreadyExistsException") {
		return err
	}
	return nil // another command, or an earlier try of this call, has created the alias
}

func (v *vpn) putAuthority(ctx context.Context, authority *vpnca.Authority) error {
	if err := v.ensureKey(ctx); err != nil {
		return fmt.Errorf("prepare the KMS key %s: %w", vpnKeyAlias, err)
	}
	in := map[string]any{"Name": v.authorityParameter(), "Type": "SecureString", "KeyId": vpnKeyAlias, "Value": authority.Text(), "Overwrite": true}
	return v.api.callJSON(ctx, "ssm", "AmazonSSM.PutParameter", in, nil)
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
	in := map[string]any{"Name": v.clientParameter(c.Serial), "Type": "String", "Value": string(text), "Overwrite": true}
	return v.api.callJSON(ctx, "ssm", "AmazonSSM.PutParameter", in, nil)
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
	if err := v.importRevocations(ctx, authority); err != nil {
		return fmt.Errorf("%s can still connect; run this command again: %w", name, err)
	}
	if err := v.awaitDisconnection(ctx, name); err != nil {
		return fmt.Errorf("the certificate is revoked, but %s may keep its access until the endpoint's host has the revocation list: %w", name, err)
	}
	return nil
}

// awaitDisconnection waits until the endpoint's host reports no connection of a client. OpenVPN outlives its agent, and
// keeps the old revocation list while the agent is down.
func (v *vpn) awaitDisconnection(ctx context.Context, name string) error {
	if v.Problem != "" { // the API lists no connections for a server whose host is down
		return errors.New(v.unavailable())
	}
	ctx, cancel := context.WithTimeout(ctx, vpnStartLimit)
	defer cancel()
	for pause := 50 * time.Millisecond; ; pause = min(2*pause, time.Second) {
		client := []vpnClient{{Name: name}}
		if err := v.addConnections(ctx, client); err != nil || len(client[0].Addresses) == 0 {
			return err
		}
		select {
		case <-ctx.Done():
			return errors.New("the client is still connected")
		case <-time.After(pause):
		}
	}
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
