package delivery

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/services/s3/delivery/parquet"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/proto/agentpb"
)

// FlowLog describes a flow log.
func FlowLog(f *model.FlowLog) Log {
	_, prefix, _ := strings.Cut(f.LogDestination, "/")
	return Log{f.Owned, f.Grant, logService, f.ARNOf("logs", "*"), func(at time.Time) string {
		folder, hour := dailyFolder(prefix, f.Owned, "vpcflowlogs")(at), "/15"
		if f.Files.Hive {
			folder, hour = path.Join(prefix, "AWSLogs", "aws-account-id="+f.Account, "aws-service=vpcflowlogs", "aws-region="+f.Region,
				at.Format("year=2006/month=01/day=02")), "/hour=15"
		}
		if f.Files.Hourly {
			folder += at.Format(hour)
		}
		return folder
	}}
}

// PutFlowLog writes a host's records as one object, and records the result for DescribeFlowLogs.
func (s Service) PutFlowLog(ctx context.Context, f *model.FlowLog, batch *agentpb.LogBatch) error {
	at, id := identify(batch)
	l := FlowLog(f)
	extension, content := flowFile(f, batch.Lines)
	key := fmt.Sprintf("%s/%s_vpcflowlogs_%s_%s_%s_%s.log.%s", l.folder(at), f.Account, f.Region, f.ID, at.Format(minuteLayout), id, extension)
	err, fault := s.put(ctx, l, key, content), ""
	if err != nil {
		fault = apierr.From(err).Message
	}
	if fault == f.Fault {
		return err
	}

	recordErr := s.DB.Update(ctx, store.Meta{Action: "FlowLogDelivered", Actor: "control"}, func(tx *store.Tx) error {
		row := store.FlowLogs.Get(tx, f.ID)
		if row == nil {
			return nil
		}
		next := *row
		next.Fault = fault
		return store.FlowLogs.Put(tx, &next)
	})
	return cmp.Or(err, recordErr)
}

// flowNumbers are the fields that are not strings in Parquet files.
var flowNumbers = map[string]parquet.Type{
	"version": parquet.Int32, "srcport": parquet.Int32, "dstport": parquet.Int32, "protocol": parquet.Int32,
	"tcp-flags": parquet.Int32, "traffic-path": parquet.Int32, "encryption-status": parquet.Int32,
	"packets": parquet.Int64, "bytes": parquet.Int64, "start": parquet.Int64, "end": parquet.Int64,
}

func flowFile(f *model.FlowLog, lines []byte) (extension string, content []byte) {
	header := strings.NewReplacer("${", "", "}", "").Replace(cmp.Or(f.Format, model.DefaultFlowFormat))
	if !f.Files.Parquet {
		return "gz", gzipped(append([]byte(header+"\n"), lines...))
	}
	var columns []parquet.Column
	for name := range strings.FieldsSeq(header) {
		columns = append(columns, parquet.Column{Name: strings.ReplaceAll(name, "-", "_"), Type: cmp.Or(flowNumbers[name], parquet.String)})
	}
	for line := range strings.Lines(string(lines)) {
		rest := strings.TrimSuffix(line, "\n")
		for i := range columns {
			var field string
			field, rest, _ = strings.Cut(rest, " ")
			columns[i].Add(field)
		}
	}
	return "parquet", parquet.Encode(columns)
}
