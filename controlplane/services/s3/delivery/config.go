package delivery

import (
	"compress/gzip"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// ConfigHistory describes the delivery channel of AWS Config.
func ConfigHistory(r *model.Recorder) Log {
	return Log{r.Owned, r.Channel.Grant, "config.amazonaws.com", r.ARNOf("config", "*"), dailyFolder(r.Channel.Prefix, r.Owned, "Config")}
}

func configKey(r *model.Recorder, kind string, f model.ConfigFile) string {
	return fmt.Sprintf("%s/ConfigHistory/%s_Config_%s_ConfigHistory_%s_%s_%s.json.gz",
		ConfigHistory(r).folder(f.Time.UTC()), r.Account, r.Region, kind, f.Time.UTC().Format("20060102T150405Z"), f.Digest)
}

func configDigest(content []byte) string { return fmt.Sprintf("%.16x", sha256.Sum256(content)) }

// PutConfigHistory writes a file with items of one type of resource.
func (s Service) PutConfigHistory(ctx context.Context, r *model.Recorder, kind string, at time.Time, content []byte) (model.ConfigFile, error) {
	f := model.ConfigFile{Time: at, Digest: configDigest(content)}
	return f, s.put(ctx, ConfigHistory(r), configKey(r, kind, f), gzipped(content))
}

// ReadConfigHistory returns a file, or nil if it was deleted. It needs no permission on the bucket, because it returns only what
// PutConfigHistory has written for this account.
func ReadConfigHistory(env *kit.Env, c *action.Call, r *model.Recorder, kind string, f model.ConfigFile) ([]byte, error) {
	const largest = 16 << 20
	b, err := open(env, c, r.Channel.Grant)
	if err != nil {
		return nil, err
	}
	ConfigHistory(r).useKeys(c.Context, env, c.Tx, b)
	object, err := b.Get(c, configKey(r, kind, f), "")
	if apierr.Is(err, "NoSuchKey") {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	defer object.Body.Close()

	var content []byte
	z, err := gzip.NewReader(io.LimitReader(object.Body, largest))
	if err == nil {
		content, err = io.ReadAll(io.LimitReader(z, largest))
	}
	if err != nil || configDigest(content) != f.Digest {
		return nil, apierr.New("ValidationException", "The file s3://%s/%s cannot be read, or was changed after its delivery.", b.Name, configKey(r, kind, f))
	}
	return content, nil
}
