import{a as f}from"/console/part-VZNFQ5W6.js";import{D as c,P as d,r as l}from"/console/part-NLPUXZHH.js";var g=r=>[...d.instances.values()].filter(e=>e.state!=="terminated"&&e.groups.includes(r)),C=r=>r.groups.toSorted((e,n)=>g(e).length-g(n).length)[0]??"";function V(r,e){if(!d.loaded)return l.reach.maybeShared;let n=g(r).filter(o=>o.id!==e?.id).map(o=>o.name||o.id);return n.length===0?"":l.reach.shared(n,e!==void 0)}var p="Created by the launch form",x=(r,e)=>c(r,"DeleteSecurityGroup",{GroupId:e}).then(()=>!0,()=>!1);async function L(r,e){let n=(await c(r,"CreateSecurityGroup",{GroupName:e.name,GroupDescription:p,VpcId:e.vpc||void 0})).text("groupId");try{e.ssh&&await c(r,"AuthorizeSecurityGroupIngress",{GroupId:n,IpProtocol:"tcp",FromPort:22,ToPort:22,CidrIp:"0.0.0.0/0"})}catch(o){throw await x(r,n),o}return n}var M={protocol:"tcp",from:22,to:22},m=r=>r.from===r.to?String(r.from):`${r.from}-${r.to}`,G=r=>m(r)+(r.protocol==="tcp"?"":`/${r.protocol}`);function q(r){let e=new Map;for(let n of r.replace(/\s*([-/])\s*/g,"$1").split(/[\s,;]+/).filter(o=>o!=="")){let[,o="0",_=o,w="tcp"]=/^(\d+)(?:-(\d+))?(?:\/(tcp|udp))?$/.exec(n.toLowerCase())??[],u={protocol:w,from:Number(o),to:Number(_)};if(u.from<1||u.to<u.from||u.to>65535)return new Error(f.badPort(n));e.set(G(u),u)}return[...e.values()]}var i=r=>/^[\w@%+=:,./-]+$/.test(r)?r:`'${r.replace(/'/g,"'\\''")}'`,t=r=>JSON.stringify(r),s=r=>t(r).replace(/([$%])\{/g,"$1$1{"),a=(r,e)=>e.filter(n=>n!==!1).join(r),h=r=>t([{ResourceType:"instance",Tags:[{Key:"Name",Value:r.name}]}]),I=r=>t([{DeviceName:r.root.device,Ebs:{VolumeSize:r.root.size}}]),$=(r,e,n)=>[...r.newGroup===null?[]:[e],...r.groups.map(n)],v=({newGroup:r})=>r===null?"":a("",[`group=$(aws ec2 create-security-group \\
  --group-name ${r.name} \\
  --description ${i(p)} \\
  `,r.vpc!==""&&`--vpc-id ${r.vpc} \\
  `,`--query GroupId --output text)
`,...r.ports.map(e=>`aws ec2 authorize-security-group-ingress \\
  --group-id "$group" --protocol ${e.protocol} \\
  --port ${m(e)} --cidr 0.0.0.0/0
`)]),b=(r,e,n,o)=>`${a(`
    `,[`${r} {`,`protocol = "${e}"`,`from_port = ${n}`,`to_port = ${o}`,'cidr_blocks = ["0.0.0.0/0"]'])}
  }`,P=({newGroup:r})=>r===null?"":`${a(`
  `,['resource "aws_security_group" "this" {',`name = ${s(r.name)}`,r.vpc!==""&&`vpc_id = ${s(r.vpc)}`,...r.ports.map(e=>b("ingress",e.protocol,e.from,e.to)),b("egress","-1",0,0)])}
}
`,k=({newGroup:r})=>r===null?"":a("",[`group = ec2.create_security_group(
  GroupName=${t(r.name)},
  Description=${t(p)}`,r.vpc!==""&&`,
  VpcId=${t(r.vpc)}`,`)["GroupId"]
`,...r.ports.map(e=>`ec2.authorize_security_group_ingress(
  GroupId=group, IpProtocol="${e.protocol}",
  FromPort=${e.from}, ToPort=${e.to}, CidrIp="0.0.0.0/0")
`)]),y=r=>r.newGroup!==null||r.groups.length>0;function N(r){let e=a(` \\
  `,["aws ec2 run-instances",`--image-id ${r.image}`,`--instance-type ${r.type}`,r.count>1&&`--count ${r.count}`,r.key!==""&&`--key-name ${i(r.key)}`,r.subnet!==""&&`--subnet-id ${r.subnet}`,y(r)&&`--security-group-ids ${$(r,'"$group"',i).join(" ")}`,r.profile!==""&&`--iam-instance-profile ${i(t({Name:r.profile}))}`,r.root.size>0&&`--block-device-mappings ${i(I(r))}`,r.data!==""&&`--user-data ${i(r.data)}`,r.name!==""&&`--tag-specifications ${i(h(r))}`,r.numbering!==null&&"--query 'Instances[].InstanceId' --output text"]);if(r.numbering===null)return e;let n=`${i(`[{"Key":"Name","Value":${t(r.numbering.prefix).slice(0,-1)}`)}$n'"}]'`;return`n=${r.numbering.first}
for id in $(${e})
do
  aws ec2 create-tags --resources "$id" \\
    --tags ${n}
  n=$((n + 1))
done`}function O(r){let e=r.numbering===null?s(r.name):`${s(r.numbering.prefix).slice(0,-1)}\${count.index + ${r.numbering.first}}"`;return`${a(`
  `,['resource "aws_instance" "this" {',r.count>1&&`count = ${r.count}`,`ami = ${s(r.image)}`,`instance_type = ${s(r.type)}`,r.key!==""&&`key_name = ${s(r.key)}`,r.subnet!==""&&`subnet_id = ${s(r.subnet)}`,y(r)&&`vpc_security_group_ids = [${$(r,"aws_security_group.this.id",s).join(", ")}]`,r.profile!==""&&`iam_instance_profile = ${s(r.profile)}`,r.root.size>0&&`root_block_device { volume_size = ${r.root.size} }`,r.data!==""&&`user_data = ${s(r.data)}`,r.name!==""&&`tags = { Name = ${e} }`])}
}`}function S(r){let e=`ec2.run_instances(
  ${a(`,
  `,[`ImageId=${t(r.image)}`,`InstanceType=${t(r.type)}`,`MinCount=${r.count}, MaxCount=${r.count}`,r.key!==""&&`KeyName=${t(r.key)}`,r.subnet!==""&&`SubnetId=${t(r.subnet)}`,y(r)&&`SecurityGroupIds=[${$(r,"group",t).join(", ")}]`,r.profile!==""&&`IamInstanceProfile=${t({Name:r.profile})}`,r.root.size>0&&`BlockDeviceMappings=${I(r)}`,r.data!==""&&`UserData=${t(r.data)}`,r.name!==""&&`TagSpecifications=${h(r)}`])})`;return r.numbering===null?e:`launched = ${e}["Instances"]
for n, i in enumerate(launched, ${r.numbering.first}):
  ec2.create_tags(Resources=[i["InstanceId"]],
    Tags=[{"Key": "Name", "Value": ${t(r.numbering.prefix)} + str(n)}])`}var A={"AWS CLI":r=>v(r)+N(r),Terraform:r=>P(r)+O(r),boto3:r=>k(r)+S(r)};export{g as a,C as b,V as c,p as d,x as e,L as f,M as g,G as h,q as i,i as j,A as k};
