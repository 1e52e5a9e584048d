"""Sends a snapshot block by block, one upon it, and reads both. usage: blocks.py URL"""
import base64, hashlib, sys, time, boto3
from botocore.config import Config
from botocore.exceptions import ClientError

make = lambda name: boto3.client(name, endpoint_url=sys.argv[1], region_name="eu-central-1", aws_access_key_id="AKME", aws_secret_access_key="secret", config=Config(parameter_validation=False, retries={"max_attempts": 1}))
ebs, ec2 = make("ebs"), make("ec2")
SIZE = 524288
block = lambda n: hashlib.sha256(bytes([n])).digest() * (SIZE // 32)
digest = lambda b: hashlib.sha256(b).digest()
text = lambda b: base64.b64encode(b).decode()

def send(size, blocks, **more):
    s = ebs.start_snapshot(VolumeSize=size, **more)["SnapshotId"]
    for i, b in blocks.items():
        a = ebs.put_snapshot_block(SnapshotId=s, BlockIndex=i, BlockData=b, DataLength=SIZE, Checksum=text(digest(b)), ChecksumAlgorithm="SHA256")
        assert a["Checksum"] == text(digest(b)) and a["ResponseMetadata"]["HTTPStatusCode"] == 201, a
    whole = digest(b"".join(digest(b) for _, b in sorted(blocks.items())))
    a = ebs.complete_snapshot(SnapshotId=s, ChangedBlocksCount=len(blocks), Checksum=text(whole), ChecksumAlgorithm="SHA256", ChecksumAggregationMethod="LINEAR")
    assert a["Status"] == "pending" and a["ResponseMetadata"]["HTTPStatusCode"] == 202, a
    for _ in range(300):
        state = ec2.describe_snapshots(SnapshotIds=[s])["Snapshots"][0]
        if state["State"] != "pending":
            break
        time.sleep(0.1)
    assert state["State"] == "completed", state
    return s

def read(s):
    """All of a snapshot, by pages."""
    out, more = {}, {}
    while True:
        page = ebs.list_snapshot_blocks(SnapshotId=s, MaxResults=100, **more)
        assert page["BlockSize"] == SIZE
        for b in page["Blocks"]:
            got = ebs.get_snapshot_block(SnapshotId=s, BlockIndex=b["BlockIndex"], BlockToken=b["BlockToken"])
            data = got["BlockData"].read()
            assert got["DataLength"] == SIZE and got["Checksum"] == text(digest(data))
            out[b["BlockIndex"]] = data
        if "NextToken" not in page:
            return out
        more = {"NextToken": page["NextToken"]}

def refused(code, call, **k):
    try: call(**k)
    except ClientError as e:
        assert e.response["Error"]["Code"] == code, e
        return
    raise AssertionError("%s %s is accepted" % (call.__name__, k))

first = {i: block(i % 250 + 1) for i in [0, 5, 6] + list(range(1000, 1110))}
a = send(1, first, Tags=[{"Key": "run", "Value": "a"}], Description="first")
assert read(a) == first
b = send(2, {6: block(9), 4095: block(7)}, ParentSnapshotId=a)
assert read(b) == {**first, 6: block(9), 4095: block(7)}
changed = ebs.list_changed_blocks(FirstSnapshotId=a, SecondSnapshotId=b)["ChangedBlocks"]
assert [(x["BlockIndex"], "FirstBlockToken" in x, "SecondBlockToken" in x) for x in changed] == [(6, True, True), (4095, False, True)], changed
assert ebs.get_snapshot_block(SnapshotId=a, BlockIndex=6, BlockToken=changed[0]["FirstBlockToken"])["BlockData"].read() == first[6]
assert [x["BlockIndex"] for x in ebs.list_snapshot_blocks(SnapshotId=b, StartingBlockIndex=1109)["Blocks"]] == [1109, 4095]

refused("ValidationException", ebs.get_snapshot_block, SnapshotId=b, BlockIndex=6, BlockToken=changed[0]["FirstBlockToken"])
refused("ValidationException", ebs.get_snapshot_block, SnapshotId=b, BlockIndex=6, BlockToken="AAABAQ==")
refused("ResourceNotFoundException", ebs.list_snapshot_blocks, SnapshotId="snap-00000000000000000")
refused("ValidationException", ebs.list_snapshot_blocks, SnapshotId="disk")
refused("ValidationException", ebs.start_snapshot, VolumeSize=1, ParentSnapshotId=b)
refused("ValidationException", ebs.start_snapshot, VolumeSize=1, ParentSnapshotId=a, Encrypted=True)
one = ebs.start_snapshot(VolumeSize=1, ClientToken="t")["SnapshotId"]
assert ebs.start_snapshot(VolumeSize=1, ClientToken="t")["SnapshotId"] == one
refused("ConflictException", ebs.start_snapshot, VolumeSize=2, ClientToken="t")
refused("ValidationException", ebs.list_snapshot_blocks, SnapshotId=one)
put = dict(SnapshotId=one, BlockIndex=0, BlockData=block(1), DataLength=SIZE, Checksum=text(digest(block(1))), ChecksumAlgorithm="SHA256")
refused("ValidationException", ebs.put_snapshot_block, **{**put, "BlockData": b"x", "DataLength": 1, "Checksum": text(digest(b"x"))})
refused("ValidationException", ebs.put_snapshot_block, **{**put, "BlockData": block(2)})
refused("ValidationException", ebs.put_snapshot_block, **{**put, "BlockIndex": 2048})
refused("ValidationException", ebs.put_snapshot_block, **{**put, "SnapshotId": a})
refused("ValidationException", ebs.list_changed_blocks, FirstSnapshotId=a, SecondSnapshotId=send(1, {}))
print("fine")
