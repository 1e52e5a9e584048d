package auth

import (
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha1"
	"encoding/base64"
	"maps"
	"net/http"
	"net/mail"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// algorithmV2 begins an Authorization header of signature version 2, which only S3 accepts.
const algorithmV2 = "AWS"

var (
	// presignedV2Parameters have their own places in the string to sign, or repeat a header.
	presignedV2Parameters = []string{"AWSAccessKeyId", "Expires", "Signature", "content-type", "content-md5"}
	// listingParameters are not signed by clients of version 2. They can only change which entries a listing returns.
	listingParameters = []string{
		"bucket-region", "continuation-token", "delimiter", "encoding-type", "fetch-owner", "key-marker", "list-type", "marker", "max-buckets",
		"max-keys", "max-parts", "max-uploads", "part-number-marker", "prefix", "start-after", "upload-id-marker", "version-id-marker",
	}

	parameterName = regexp.MustCompile(`^[\w.-]+$`)
)

// IsPresignedV2 reports whether a URL has a signature of version 2, which boto3 and version 1 of the AWS CLI still use for
// presigned S3 URLs.
func IsPresignedV2(query url.Values) bool {
	return query.Has("AWSAccessKeyId") && query.Has("Expires") && query.Has("Signature") && !query.Has("Action")
}

func (v *Verifier) verifyPresignedV2(r *http.Request, hostBucket string) (*Identity, *S3Signature, error) {
	q := r.URL.Query()
	if end, err := strconv.ParseInt(q.Get("Expires"), 10, 64); err != nil || v.wallClock().Unix() > end {
		return nil, nil, apierr.WithStatus(http.StatusForbidden, "AccessDenied", "Request has expired.")
	}

	texts, err := stringsToSignV2(r, hostBucket, true, q.Get("Expires"))
	if err != nil {
		return nil, nil, err
	}
	id, err := v.signerV2(r.Context(), q.Get("AWSAccessKeyId"), q.Get("x-amz-security-token"), q.Get("Signature"), texts...)
	facts := action.Signature{Algorithm: algorithmV2, Presigned: true, Payload: unsignedPayload}
	return id, &S3Signature{Signature: facts, contentMD5: r.Header.Get("Content-MD5")}, err
}

func (v *Verifier) verifyHeaderV2(r *http.Request, hostBucket string) (*Identity, *S3Signature, error) {
	accessKey, signature, ok := strings.Cut(strings.TrimPrefix(r.Header.Get("Authorization"), algorithmV2+" "), ":")
	if !ok || len(r.Header.Values("Authorization")) > 1 {
		return nil, nil, apierr.New("InvalidArgument", "The request must have one Authorization header of the form AWS ACCESS-KEY:SIGNATURE.")
	}
	payload := cmp.Or(r.Header.Get("X-Amz-Content-Sha256"), unsignedPayload)
	if strings.Contains(payload, "HMAC") {
		return nil, nil, apierr.New("InvalidArgument", "A body with signed chunks requires signature version 4.")
	}

	// With x-amz-date, S3 documents an empty line for Date. botocore signs Date nevertheless.
	date, dateLines := r.Header.Get("Date"), []string{r.Header.Get("Date")}
	if own, ok := headerValue(r, "x-amz-date"); ok {
		date, dateLines = own, append(dateLines, "")
	}
	at, err := mail.ParseDate(date) // it also reads the zone +0000, which s3cmd sends
	if err != nil || at.Unix() < 0 {
		return nil, nil, apierr.WithStatus(http.StatusForbidden, "AccessDenied", "Signature version 2 requires a valid Date or x-amz-date header.")
	}
	if err := v.checkTime(&claim{at: at.UTC().Format(timeFormat)}, at); err != nil {
		return nil, nil, err
	}

	texts, err := stringsToSignV2(r, hostBucket, false, dateLines...)
	if err != nil {
		return nil, nil, err
	}
	id, err := v.signerV2(r.Context(), accessKey, r.Header.Get("X-Amz-Security-Token"), signature, texts...)
	facts := action.Signature{Algorithm: algorithmV2, Time: at, Payload: payload}
	return id, &S3Signature{Signature: facts, contentMD5: r.Header.Get("Content-MD5")}, err
}

// signerV2 returns the owner of an access key, if the key has signed one of the texts.
func (v *Verifier) signerV2(ctx context.Context, accessKey, token, signature string, texts ...string) (*Identity, error) {
	c := &claim{accessKey: accessKey, token: token, scope: scope{region: "us-east-1", service: s3Service}}
	key, err := v.find(ctx, c)
	if err != nil {
		return nil, err
	}
	for _, text := range texts {
		h := hmac.New(sha1.New, []byte(secretOf(key)))
		h.Write([]byte(text))
		if hmac.Equal([]byte(base64.StdEncoding.EncodeToString(h.Sum(nil))), []byte(signature)) && key != nil {
			return c.identity(key), nil
		}
	}
	return nil, c.unknown()
}

// stringsToSignV2 returns the texts that a client may have signed for a request.
func stringsToSignV2(r *http.Request, hostBucket string, presigned bool, dateLines ...string) (texts []string, err error) {
	query, headers, err := signedQueryV2(r.URL.Query(), presigned)
	if err != nil {
		return nil, err
	}
	for name := range r.Header {
		if name = strings.ToLower(name); strings.HasPrefix(name, "x-amz-") {
			headers[name] = strings.Join(r.Header.Values(name), ",")
		}
	}
	var lines strings.Builder
	for _, name := range slices.Sorted(maps.Keys(headers)) {
		lines.WriteString(name + ":" + strings.ReplaceAll(headers[name], "\n", " ") + "\n")
	}

	paths := []string{sentPath(r)}
	if hostBucket != "" {
		paths[0] = "/" + hostBucket + paths[0]
	} else if len(paths[0]) > 1 && strings.Count(paths[0], "/") == 1 { // botocore sends /BUCKET and signs /BUCKET/
		paths = append(paths, paths[0]+"/")
	}
	for _, date := range dateLines {
		for _, path := range paths {
			head := []string{r.Method, r.Header.Get("Content-MD5"), r.Header.Get("Content-Type"), date, lines.String() + path + query}
			texts = append(texts, strings.Join(head, "\n"))
		}
	}
	return texts, nil
}

// signedQueryV2 returns the signed part of a query string, and the headers that a presigned URL has in it. S3 signs only a
// list of known parameters, so that another parameter could change the operation. Here, all unknown parameters are signed.
func signedQueryV2(q url.Values, presigned bool) (query string, headers map[string]string, err error) {
	headers = map[string]string{}
	var signed []string
	for _, name := range slices.Sorted(maps.Keys(q)) {
		value := strings.Join(q[name], ",")
		switch {
		case presigned && slices.Contains(presignedV2Parameters, name), !presigned && slices.Contains(listingParameters, name):
		case !parameterName.MatchString(name):
			return "", nil, errAmbiguous(name)
		case presigned && strings.HasPrefix(name, "x-amz-") && name == strings.ToLower(name):
			headers[name] = value
		case value == "":
			signed = append(signed, name)
		case strings.Contains(value, "&versionId="), strings.Contains(value, "&") && !strings.HasPrefix(name, "response-"):
			return "", nil, errAmbiguous(name)
		default:
			signed = append(signed, name+"="+value)
		}
	}
	if len(signed) > 0 {
		query = "?" + strings.Join(signed, "&")
	}
	return query, headers, nil
}

// errAmbiguous is for a parameter that looks like two in the string to sign, which is not encoded. The holder of a signed
// request could otherwise remove a parameter by merging it into its neighbor.
func errAmbiguous(name string) error {
	return apierr.New("InvalidArgument", "Signature version 2 cannot sign the parameter %q. Use version 4.", apierr.Clip(name))
}
