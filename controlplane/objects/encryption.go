package objects

import (
	"cmp"
	"context"
	"crypto/md5"
	"encoding/base64"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/objects/sse"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/crypto/seal"
)

// The headers of server-side encryption.
const (
	HeaderEncryption = "X-Amz-Server-Side-Encryption"
	HeaderKMSKey     = HeaderEncryption + "-Aws-Kms-Key-Id"
	HeaderKMSContext = HeaderEncryption + "-Context"
	HeaderBucketKey  = HeaderEncryption + "-Bucket-Key-Enabled"
	// HeaderCustomer and headerSourceCustomer are followed by Algorithm, Key or Key-Md5.
	HeaderCustomer       = HeaderEncryption + "-Customer-"
	headerSourceCustomer = "X-Amz-Copy-Source-Server-Side-Encryption-Customer-"
)

// HeaderLocked is in a response with the status 428. It has the sse.Encryption whose secret the engine needs, as EncodeEncryption
// returns it.
const HeaderLocked = "Mica-Locked"

// KMSUploadSuffix ends the ID of a multipart upload whose parts need a data key.
const KMSUploadSuffix = "-kms"

// maxContext bounds the encryption context, which each object stores.
const maxContext = 1024

// KMS gives a bucket's client the keys of KMS.
type KMS struct {
	Ring  *seal.Keyring
	State store.Reader
	// Allow returns an error unless the caller may do an operation, such as "Decrypt", with a key. If it is nil, the client
	// cannot use SSE-KMS.
	Allow func(operation string, k *model.KMSKey, context map[string]string) error
}

// EncodeEncryption returns e as a header's value.
func EncodeEncryption(e *sse.Encryption) string {
	text, _ := json.Marshal(e) // it has no value that can fail
	return base64.StdEncoding.EncodeToString(text)
}

// DecodeEncryption is the reverse of EncodeEncryption.
func DecodeEncryption(header string) (*sse.Encryption, error) {
	text, err := base64.StdEncoding.DecodeString(header)
	if err != nil {
		return nil, err
	}
	e := new(sse.Encryption)
	return e, json.Unmarshal(text, e)
}

func invalid(format string, args ...any) error { return apierr.New("InvalidArgument", format, args...) }

var errNoKeys = apierr.WithStatus(http.StatusServiceUnavailable, "ServiceUnavailable",
	"The bucket has no usable key for encryption yet. It gets one within seconds, unless an upgrade of the servers is unfinished.")

// takeEncryption replaces the request's headers for encryption with the ticket's fields.
func (b Bucket) takeEncryption(r *Request) (err error) {
	if r.Key == "" {
		return nil
	}
	if r.Keys, err = b.keys(r.Header, HeaderCustomer); err != nil {
		return err
	}
	if r.From != nil {
		source := *r.Source
		if source.Keys, err = r.From.keys(r.Header, headerSourceCustomer); err != nil {
			return err
		}
		r.Source = &source
	}

	if r.creates() && r.Restore == nil {
		err = b.chooseEncryption(r)
	} else if r.Header.Get(HeaderEncryption) != "" && strings.HasPrefix(r.Operation, "UploadPart") {
		r.WantsEncryption = true
	} else if r.Header.Get(HeaderEncryption) != "" && r.Method != http.MethodPut && r.Method != http.MethodPost {
		err = invalid("The header x-amz-server-side-encryption is only valid when you create an object.")
	}
	maps.DeleteFunc(r.Header, func(name string, _ []string) bool { return strings.Contains(name, "-Server-Side-Encryption") })
	return err
}

// keys returns the bucket's secret, and the client's key from the headers that begin with prefix.
func (b Bucket) keys(h http.Header, prefix string) (k Keys, err error) {
	if b.KMS != nil && b.Key != nil {
		k.Bucket, _ = b.KMS.Unwrap(&sse.Encryption{Wrapped: b.Key, Context: model.BucketKeyContext}) // plain objects do not need it
	}

	algorithm, text, digest := h.Get(prefix+"Algorithm"), h.Get(prefix+"Key"), h.Get(prefix+"Key-Md5")
	if algorithm+text+digest == "" {
		return k, nil
	}
	k.Customer, err = base64.StdEncoding.DecodeString(text)
	switch {
	case algorithm == "":
		return k, invalid("A request with a customer's key must name the algorithm AES256.")
	case algorithm != sse.ModeS3:
		return k, apierr.New("InvalidEncryptionAlgorithmError", "The only algorithm for a customer's key is AES256.")
	case err != nil || len(k.Customer) != sse.SecretSize:
		return k, invalid("The customer's key must be 32 bytes, encoded in base64.")
	case digest != KeyMD5(k.Customer):
		return k, invalid("The MD5 of the customer's key is missing or does not match the key.")
	}
	return k, nil
}

// KeyMD5 returns the digest that accompanies a customer's key.
func KeyMD5(key []byte) string {
	sum := md5.Sum(key)
	return base64.StdEncoding.EncodeToString(sum[:])
}

// chooseEncryption sets Encrypt for a new object.
func (b Bucket) chooseEncryption(r *Request) (err error) {
	want := model.BucketEncryption{Algorithm: r.Header.Get(HeaderEncryption), KeyID: r.Header.Get(HeaderKMSKey)}
	given := r.Header.Get(HeaderKMSContext)
	bucketKey := strings.ToLower(r.Header.Get(HeaderBucketKey))
	switch {
	case bucketKey != "" && bucketKey != "true" && bucketKey != "false":
		return invalid("The header x-amz-server-side-encryption-bucket-key-enabled must be true or false.")
	case want.Algorithm != sse.ModeKMS && want.KeyID+given != "":
		return invalid("A KMS key or an encryption context needs the header x-amz-server-side-encryption: aws:kms.")
	case r.Keys.Customer != nil && want.Algorithm != "":
		return invalid("A customer's key cannot be combined with the header x-amz-server-side-encryption.")
	case r.Keys.Customer != nil && b.Encryption.BlockCustomerKeys:
		return apierr.WithStatus(http.StatusForbidden, "AccessDenied", "The bucket's encryption settings block customers' keys (SSE-C).")
	case r.Keys.Customer != nil && (b.KMS == nil || !b.KMS.State.Knows(schema.BucketEncryption)):
		return errNoKeys
	case r.Keys.Customer != nil:
		r.Encrypt = &sse.Encryption{Mode: sse.ModeCustomer, Check: sse.NewCheck(r.Keys.Customer)}
		return nil
	case want.Algorithm == "":
		want = b.Encryption
	}

	switch {
	case want.Algorithm == "":
		return nil
	case want.Algorithm != sse.ModeS3 && want.Algorithm != sse.ModeKMS:
		return invalid("The encryption method %q is not supported. Use AES256 or aws:kms.", apierr.Clip(want.Algorithm))
	case r.Keys.Bucket == nil:
		return errNoKeys
	case want.Algorithm == sse.ModeS3:
		r.Encrypt = &sse.Encryption{Mode: sse.ModeS3, Check: sse.NewCheck(r.Keys.Bucket), Wrapped: b.Key, Context: model.BucketKeyContext}
		return nil
	}

	e := &sse.Encryption{Mode: sse.ModeKMS, BucketKey: b.Encryption.BucketKey}
	if bucketKey != "" {
		e.BucketKey = bucketKey == "true"
	}
	if e.Context, err = parseContext(given); err != nil {
		return err
	}
	e.Context["aws:s3:arn"] = b.ARN()
	if !e.BucketKey {
		e.Context["aws:s3:arn"] += "/" + r.Key
	}
	secret, err := b.newDataKey(e, want.KeyID)
	r.Encrypt, r.DataKeys = e, [][]byte{secret}
	return err
}

func parseContext(header string) (map[string]string, error) {
	context := map[string]string{}
	text, err := base64.StdEncoding.DecodeString(header)
	if header != "" && (err != nil || len(text) > maxContext || json.Unmarshal(text, &context) != nil || context == nil) {
		return nil, invalid("The encryption context must be a JSON object of strings with at most %d bytes, encoded in base64.", maxContext)
	}
	return context, nil
}

// newDataKey returns a new secret, and completes e.
func (b Bucket) newDataKey(e *sse.Encryption, keyID string) (secret []byte, err error) {
	k := envelope.Find(b.KMS.State, b.Account, b.Region, cmp.Or(keyID, envelope.S3Alias))
	if other := envelope.ByARN(b.KMS.State, keyID); k == nil && other != nil && other.ARN() == keyID && other.Region == b.Region && !other.Managed {
		k = other
	}
	if k == nil {
		return nil, apierr.New("KMS.NotFoundException", "The KMS key %s does not exist in %s.", apierr.Clip(keyID), b.Region)
	}
	if err := b.KMS.mayUse("GenerateDataKey", k, e.Context); err != nil {
		return nil, err
	}
	secret = sse.Random(sse.SecretSize)
	e.KeyARN, e.Check = k.ARN(), sse.NewCheck(secret)
	e.Wrapped, err = envelope.Encrypt(b.KMS.Ring, k, secret, e.Context)
	return secret, err
}

func (m *KMS) mayUse(operation string, k *model.KMSKey, context map[string]string) error {
	if m.Allow == nil {
		return apierr.WithStatus(http.StatusForbidden, "AccessDenied", "This service cannot use the KMS key %s.", k.ARN())
	}
	if err := m.Allow(operation, k, context); err != nil {
		return err
	}
	if err := envelope.Usable(k); err != nil {
		return apierr.New("KMS."+apierr.From(err).Code, "%s", apierr.From(err).Message)
	}
	return nil
}

var errKeyDeleted = apierr.New("KMS.NotFoundException", "The KMS key that encrypts the object has been deleted.")

// Unwrap returns an object's secret for Mica's own use. It checks neither permissions nor whether the key is enabled.
func (m *KMS) Unwrap(e *sse.Encryption) ([]byte, error) {
	if m == nil {
		return nil, errNoKeys
	}
	k := envelope.Of(m.State, e.Wrapped)
	if k == nil {
		return nil, errKeyDeleted
	}
	secret, err := envelope.DecryptEvenIfDisabled(m.Ring, k, e.Wrapped, e.Context)
	if errors.Is(err, seal.ErrNoKey) {
		err = apierr.WithStatus(http.StatusInternalServerError, "KMS.KeyUnavailableException",
			"The object cannot be decrypted, because the servers' key file lacks a key.").Because(err.Error())
	}
	return secret, err
}

// IsKeyDeleted reports whether nobody can read an object any more. m and e may be nil.
func (m *KMS) IsKeyDeleted(e *sse.Encryption) bool {
	return m != nil && e != nil && e.Wrapped != nil && envelope.Of(m.State, e.Wrapped) == nil
}

// CheckDefaultEncryption returns the error that the bucket's default would cause for a new object.
func (b Bucket) CheckDefaultEncryption(key string) error {
	r := ForVersion("PutObject", http.MethodPut, key, "")
	return b.takeEncryption(&r)
}

// unlock returns an object's secret if the caller may have it.
func (m *KMS) unlock(e *sse.Encryption) ([]byte, error) {
	secret, err := m.Unwrap(e)
	if err == nil && e.Mode == sse.ModeKMS {
		err = m.mayUse("Decrypt", envelope.Of(m.State, e.Wrapped), e.Context)
	}
	return secret, err
}

// sendUnlocking repeats a request with each secret that the engine asks for. A copy can need two, and an object can be replaced
// between two attempts.
func (b Bucket) sendUnlocking(ctx context.Context, r *Request) (*http.Response, error) {
	for range 8 {
		resp, err := b.send(ctx, *r)
		if err != nil || resp.StatusCode != http.StatusPreconditionRequired || resp.Header.Get(HeaderLocked) == "" {
			return resp, err
		}
		resp.Body.Close()

		e, err := DecodeEncryption(resp.Header.Get(HeaderLocked))
		if err != nil {
			return nil, err
		}
		secret, err := b.KMS.unlock(e)
		if err != nil {
			return nil, err
		}
		if r.Length != 0 {
			break
		}
		r.DataKeys = append(slices.Clip(r.DataKeys), secret)
	}
	return nil, apierr.WithStatus(http.StatusServiceUnavailable, "SlowDown", "The object changes too quickly. Try again.")
}
