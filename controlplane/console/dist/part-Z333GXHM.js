import{a}from"/console/part-53APAB7I.js";import"/console/part-3CGXYSLL.js";import"/console/part-MWDRWX2Q.js";import"/console/part-VLQPC547.js";export{a as Ceph};
