package elbv2

import (
	"context"
	"crypto/x509"
	"encoding/pem"
	"io"
	"net/http"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/s3/delivery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/crypto/pasted"
)

const (
	maxTrustStores = 20 // of an account in a region, as at AWS
	// parameterBucket means that the key is a parameter's name, even if an S3 bucket has this name.
	parameterBucket = "ssm"
	// maxBundle is in bytes. The certificates are stored in a row.
	maxBundle = 128 << 10
)

// bundles reads the CA bundles of trust stores from S3 objects and SSM parameters.
type bundles struct{ *kit.Env }

func (b bundles) register(r *wire.Registry[*action.Call]) {
	const resource = "truststore"
	wire.HandlePrepared(r, partial(spec("CreateTrustStore", resource, true), "no revocation lists"),
		func(ctx context.Context, in *elb.CreateTrustStoreInput) (any, error) {
			return b.download(action.Of(ctx), *in.CaCertificatesBundleS3Bucket, *in.CaCertificatesBundleS3Key, ptr.Val(in.CaCertificatesBundleS3ObjectVersion))
		}, b.create)
	wire.HandlePrepared(r, spec("ModifyTrustStore", resource, true),
		func(ctx context.Context, in *elb.ModifyTrustStoreInput) (any, error) {
			return b.download(action.Of(ctx), *in.CaCertificatesBundleS3Bucket, *in.CaCertificatesBundleS3Key, ptr.Val(in.CaCertificatesBundleS3ObjectVersion))
		}, b.modify)
	wire.Handle(r, spec("DescribeTrustStores", resource, false), describeTrustStores)
	wire.Handle(r, spec("DescribeTrustStoreAssociations", resource, false), describeTrustStoreUsers)
	wire.Handle(r, spec("DeleteTrustStore", resource, true), deleteTrustStore)
}

// download runs before the transaction. It returns nil if the bundle is not an S3 object that exists.
func (b bundles) download(c *action.Call, bucket, key, version string) ([]byte, error) {
	if bucket == parameterBucket && version != "" {
		return nil, invalid("CaCertificatesBundleS3ObjectVersion cannot be used with a parameter")
	}
	from := b.Bucket(c, bucket)
	if bucket == parameterBucket || from == nil {
		return nil, nil
	}
	resp, err := delivery.Read(b.Env, c, from, key, version)
	if err != nil {
		if status := apierr.From(err).Status; status == http.StatusForbidden || status >= http.StatusInternalServerError {
			return nil, err
		}
		return nil, nil
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(io.LimitReader(resp.Body, maxBundle+1))
	if len(text) > maxBundle {
		return nil, apierr.New("InvalidCaCertificatesBundle", "The bundle is larger than %d KiB", maxBundle>>10)
	}
	return text, err
}

// read returns the certificates of the downloaded object, or of a parameter.
func (b bundles) read(c *action.Call, bucket, key string) ([]string, error) {
	if text, _ := c.Prepared.([]byte); text != nil {
		return parseBundle(text)
	}
	notFound := apierr.New("CaCertificatesBundleNotFound", "The CA bundle does not exist. Specify an S3 object, "+
		"or '%s' as the bucket and a parameter name as the key", parameterBucket)
	if bucket != parameterBucket {
		return nil, notFound
	}
	got, err := kit.Do[ssm.GetParameterResult](b.Env, c, "ssm:GetParameter", &ssm.GetParameterRequest{Name: &key, WithDecryption: new(true)})
	if err != nil && apierr.From(err).Status == http.StatusBadRequest {
		return nil, notFound
	} else if err != nil {
		return nil, err // such as a missing permission
	}
	return parseBundle([]byte(*got.Parameter.Value))
}

// parseBundle returns the certificates of a bundle, encoded again: nothing else of it reaches a host.
func parseBundle(text []byte) (out []string, err error) {
	blocks, err := pasted.PEM(text)
	if err != nil {
		return nil, apierr.New("InvalidCaCertificatesBundle", "Cannot read the bundle: %v", err)
	}
	for _, block := range blocks {
		if x, err := x509.ParseCertificate(block.Bytes); err != nil || !x.IsCA {
			return nil, apierr.New("InvalidCaCertificatesBundle", "Entry %d of the bundle is not a CA certificate", len(out)+1)
		}
		out = append(out, string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: block.Bytes})))
	}
	if out == nil {
		return nil, apierr.New("InvalidCaCertificatesBundle", "The bundle contains no PEM certificates")
	}
	return out, nil
}

func (b bundles) create(c *action.Call, in *elb.CreateTrustStoreInput) (_ *elb.CreateTrustStoreOutput, err error) {
	s := &model.TrustStore{ID: c.ARN(service, "truststore/"+*in.Name+"/"+digits()), Owned: c.Owner(), Name: *in.Name}
	if err := checkName("Trust store", s.Name); err != nil {
		return nil, err
	}
	if store.TrustStoresByName.Has(c, store.Key(c.Account, c.Region, s.Name)) {
		return nil, apierr.New("DuplicateTrustStoreName", "A trust store with the name '%s' already exists", s.Name)
	}
	if store.TrustStoresByName.Count(c, store.Key(c.Account, c.Region, "")) >= maxTrustStores {
		return nil, apierr.New("TooManyTrustStores", "The account already has %d trust stores, the maximum allowed", maxTrustStores)
	}
	if s.Tags, err = newTags(in); err != nil {
		return nil, err
	}
	if s.Certificates, err = b.read(c, *in.CaCertificatesBundleS3Bucket, *in.CaCertificatesBundleS3Key); err != nil {
		return nil, err
	}
	return &elb.CreateTrustStoreOutput{TrustStores: []*elb.TrustStore{toTrustStore(s)}}, store.TrustStores.Put(c.Tx, s)
}

// findTrustStore returns a copy of one of the caller's trust stores.
func findTrustStore(c *action.Call, id string) (*model.TrustStore, error) {
	if s := store.TrustStores.Get(c, id); s != nil && s.OwnedBy(c.Account, c.Region) {
		return new(*s), nil
	}
	return nil, notFound("TrustStoreNotFound", "One or more trust stores")
}

func (b bundles) modify(c *action.Call, in *elb.ModifyTrustStoreInput) (*elb.ModifyTrustStoreOutput, error) {
	s, err := findTrustStore(c, *in.TrustStoreArn)
	if err == nil {
		s.Certificates, err = b.read(c, *in.CaCertificatesBundleS3Bucket, *in.CaCertificatesBundleS3Key)
	}
	if err != nil {
		return nil, err
	}
	return &elb.ModifyTrustStoreOutput{TrustStores: []*elb.TrustStore{toTrustStore(s)}}, store.TrustStores.Put(c.Tx, s)
}

func toTrustStore(s *model.TrustStore) *elb.TrustStore {
	return &elb.TrustStore{Name: &s.Name, TrustStoreArn: &s.ID, Status: new("ACTIVE"), NumberOfCaCertificates: new(int64(len(s.Certificates))), TotalRevokedEntries: new(int64)}
}

func describeTrustStores(c *action.Call, in *elb.DescribeTrustStoresInput) (*elb.DescribeTrustStoresOutput, error) {
	all := slices.Collect(store.TrustStoresByName.Prefix(c, store.Key(c.Account, c.Region, "")))
	named := slices.Concat(in.TrustStoreArns, in.Names)
	for _, name := range named {
		if !slices.ContainsFunc(all, func(s *model.TrustStore) bool { return s.ID == name || s.Name == name }) {
			return nil, notFound("TrustStoreNotFound", "One or more trust stores")
		}
	}
	rows, next, err := kit.Page(c, pager, in.PageSize, in.Marker, kit.Listing[*model.TrustStore]{
		Name: "DescribeTrustStores", Rows: slices.Values(all), Key: func(s *model.TrustStore) string { return s.Name },
		Match: func(s *model.TrustStore) bool {
			return named == nil || slices.Contains(named, s.ID) || slices.Contains(named, s.Name)
		},
	})
	return &elb.DescribeTrustStoresOutput{TrustStores: kit.Map(rows, toTrustStore), NextMarker: next}, err
}

func describeTrustStoreUsers(c *action.Call, in *elb.DescribeTrustStoreAssociationsInput) (*elb.DescribeTrustStoreAssociationsOutput, error) {
	s, err := findTrustStore(c, *in.TrustStoreArn)
	if err != nil {
		return nil, err
	}
	rows, next, err := kit.Page(c, pager, in.PageSize, in.Marker, kit.Listing[*model.Listener]{
		Name: s.ID, Rows: store.ListenersByTrustStore.All(c, s.ID), Key: func(l *model.Listener) string { return l.ID },
	})
	users := kit.Map(rows, func(l *model.Listener) *elb.TrustStoreAssociation {
		return &elb.TrustStoreAssociation{ResourceArn: &l.ID}
	})
	return &elb.DescribeTrustStoreAssociationsOutput{TrustStoreAssociations: users, NextMarker: next}, err
}

func deleteTrustStore(c *action.Call, in *elb.DeleteTrustStoreInput) (*elb.DeleteTrustStoreOutput, error) {
	s, err := findTrustStore(c, *in.TrustStoreArn)
	if err != nil {
		return nil, err
	}
	if store.ListenersByTrustStore.Has(c, s.ID) {
		return nil, apierr.New("TrustStoreInUse", "The trust store '%s' is currently in use by a listener", s.ID)
	}
	return &elb.DeleteTrustStoreOutput{}, store.TrustStores.Delete(c.Tx, s.ID)
}

// shapeMutual sets a listener's mutual TLS authentication from a request.
func shapeMutual(c *action.Call, l *model.Listener, in *elb.MutualAuthenticationAttributes) error {
	mode, trusted := ptr.Val(ptr.Val(in).Mode), ptr.Val(ptr.Val(in).TrustStoreArn)
	switch {
	case in == nil && l.Protocol == "HTTPS": // it stays as it is
	case in == nil, mode == "off":
		l.Mutual = model.MutualTLS{}
	case l.Protocol != "HTTPS":
		return invalid("Mutual authentication is supported only for HTTPS listeners")
	case mode != "verify" && mode != "passthrough", (mode == "verify") != (trusted != ""):
		return invalid("The mutual authentication mode must be off, passthrough or verify. A trust store is required for verify and not allowed otherwise")
	case !c.Knows(schema.BalancerNodes):
		return store.ErrUpgrading
	default:
		if _, err := findTrustStore(c, trusted); err != nil && trusted != "" {
			return err
		}
		l.Mutual = model.MutualTLS{Mode: mode, TrustStore: trusted, AnyAge: ptr.Val(in.IgnoreClientCertificateExpiry)}
	}
	return nil
}
