import{a}from"/console/part-MWWPU57G.js";import"/console/part-X5JYJUU7.js";import"/console/part-455H6OK2.js";export{a as Ceph};
