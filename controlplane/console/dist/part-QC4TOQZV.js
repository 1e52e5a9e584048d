import{a}from"/console/part-YFPDYFZ6.js";import"/console/part-FYHDVGWY.js";import"/console/part-OZJCQQSS.js";import"/console/part-B6GKGZGK.js";export{a as Ceph};
