<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.github.etcdbootstrap</groupId>
    <artifactId>etcd-bootstrap-parent</artifactId>
    <version>0.1.0</version>
  </parent>

  <!-- This module has no JAR of its own. It has the default packaging `jar`, because Jib skips modules of type `pom`. -->
  <artifactId>etcd-bootstrap-packaging</artifactId>
  <name>etcd-bootstrap packaging</name>

  <properties>
    <built>${project.basedir}/../bootstrap/target</built>
    <!-- This module has no tests, and -Dtest=NAME is meant for bootstrap. -->
    <maven.test.skip>true</maven.test.skip>
    <completion>${project.build.directory}/completion</completion>
    <release>${project.build.directory}/release</release>
  </properties>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <phase>none</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <dependencies>
          <!-- CompletionScript needs all of picocli. The JAR has only the classes that the program needs. -->
          <dependency>
            <groupId>info.picocli</groupId>
            <artifactId>picocli</artifactId>
            <version>${picocli.version}</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <id>release</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:if="ant:if">
                <!-- True in a clean clone, where bootstrap has to be built first. -->
                <condition property="unbuilt">
                  <not>
                    <available file="${built}/etcd-bootstrap.jar"/>
                  </not>
                </condition>
                <exec if:set="unbuilt" executable="mvn" dir="${project.basedir}/.." failonerror="true">
                  <arg line="--batch-mode --no-transfer-progress --quiet -pl bootstrap package -Puse"/>
                </exec>
                <delete dir="${release}"/>
                <delete dir="${project.build.directory}/sums"/>
                <copy file="${built}/etcd-bootstrap.jar" tofile="${release}/etcd-bootstrap-${project.version}.jar"/>
                <copy todir="${release}">
                  <fileset dir="${project.basedir}" includes="etcd-bootstrap,install.sh"/>
                  <fileset dir="${project.basedir}/.." includes="LICENSE"/>
                </copy>
                <!-- The generator is among the tests, which a build for use does not compile. -->
                <delete dir="${completion}"/>
                <mkdir dir="${completion}"/>
                <javac srcdir="${built}/../src/test/java" includes="**/cli/CompletionScript.java,**/cli/*Completion.java" sourcepath=""
                    destdir="${completion}" encoding="UTF-8" includeantruntime="false">
                  <compilerarg value="-proc:none"/>
                  <classpath>
                    <path refid="maven.plugin.classpath"/>
                    <pathelement location="${built}/etcd-bootstrap.jar"/>
                  </classpath>
                </javac>
                <java classname="io.github.etcdbootstrap.cli.CompletionScript" fork="true" failonerror="true">
                  <arg file="${release}"/>
                  <classpath>
                    <path refid="maven.plugin.classpath"/>
                    <pathelement location="${completion}"/>
                    <pathelement location="${built}/etcd-bootstrap.jar"/>
                  </classpath>
                </java>
                <chmod dir="${release}" includes="etcd-bootstrap,install.sh" perm="755"/>
                <checksum algorithm="SHA-256" todir="${project.build.directory}/sums" pattern="{0}  {1}">
                  <fileset dir="${release}"/>
                </checksum>
                <concat destfile="${release}/SHA256SUMS" fixlastline="true" eol="unix">
                  <sort>
                    <fileset dir="${project.build.directory}/sums"/>
                  </sort>
                </concat>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>image-parts</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <!-- Jib reads the properties `flags` and `jib.skip`, which are set here. -->
              <exportAntProperties>true</exportAntProperties>
              <target xmlns:if="ant:if" xmlns:unless="ant:unless">
                <loadfile property="flags" srcFile="${project.basedir}/etcd-bootstrap">
                  <filterchain>
                    <linecontainsregexp>
                      <regexp pattern="^ *(exec .*)?-X"/>
                    </linecontainsregexp>
                    <tokenfilter>
                      <stringtokenizer suppressdelims="true"/>
                      <containsregex pattern="^(-X.*)" replace="\1,"/>
                    </tokenfilter>
                  </filterchain>
                </loadfile>
                <!-- If this build cannot make images, those of an earlier build must not be taken for its own. -->
                <delete dir="${project.build.directory}/images"/>
                <property environment="env"/>
                <!-- `mvn verify` must work on any system, and the images need Debian and a download. -->
                <condition property="jib.skip" value="true">
                  <matches string="${env.MAVEN_CMD_LINE_ARGS}" pattern="(^| )verify( |$)"/>
                </condition>
                <sequential unless:set="jib.skip">
                  <exec executable="${project.basedir}/image-parts" outputproperty="parts" errorproperty="lack" resultproperty="lacking"/>
                  <condition property="jib.skip" value="true">
                    <not>
                      <equals arg1="${lacking}" arg2="0"/>
                    </not>
                  </condition>
                  <sequential if:set="jib.skip">
                    <fail if="env.CI" message="${lack}"/>
                    <echo level="warning" message="There are no container images of this build. The release and the JAR are complete."/>
                    <echo level="warning" message="${lack}"/>
                  </sequential>
                </sequential>
                <symlink unless:set="jib.skip" link="${project.build.directory}/parts" resource="${parts}" overwrite="true"/>
                <mkdir dir="${project.build.directory}/images"/>
                <!-- Jib fails without this folder, which stays empty. -->
                <mkdir dir="${project.build.outputDirectory}"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>left-to-test</id>
            <phase>verify</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <echo level="info">Left to ./test, which needs Debian and root:</echo>
                <echo level="info">- the tests of the JAR, with real etcd, and on test hosts</echo>
                <echo level="info">- the unit tests with the tag slow, extended or fleet, and those skipped above</echo>
                <echo level="info">- format, shellcheck, install.sh and the container images</echo>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.google.cloud.tools</groupId>
        <artifactId>jib-maven-plugin</artifactId>
        <configuration>
          <from>
            <image>scratch</image>
          </from>
          <container>
            <!-- Starts Java as the launcher does. The launcher itself cannot run, since the image has no shell. -->
            <entrypoint>/usr/lib/jvm/java/bin/java,${flags}-jar,/usr/local/lib/etcd-bootstrap/etcd-bootstrap.jar</entrypoint>
            <!-- Root, because `bake` writes files that belong to the target's root and etcd accounts. -->
            <user>0:0</user>
            <workingDirectory>/</workingDirectory>
            <creationTime>${project.build.outputTimestamp}</creationTime>
            <labels>
              <org.opencontainers.image.title>etcd-bootstrap</org.opencontainers.image.title>
              <org.opencontainers.image.description>${project.parent.description}</org.opencontainers.image.description>
              <org.opencontainers.image.version>${project.version}</org.opencontainers.image.version>
              <org.opencontainers.image.created>${project.build.outputTimestamp}</org.opencontainers.image.created>
              <org.opencontainers.image.licenses>Apache-2.0 AND BSD-3-Clause AND MIT AND GPL-2.0-only WITH Classpath-exception-2.0 AND LGPL-2.1-or-later AND GPL-3.0-or-later WITH GCC-exception-3.1 AND Zlib</org.opencontainers.image.licenses>
            </labels>
          </container>
          <extraDirectories>
            <permissions>
              <permission>
                <file>/usr/lib/jvm/java/{bin/*,lib/jspawnhelper}</file>
                <mode>755</mode>
              </permission>
              <permission>
                <file>/{lib,lib64}/ld-*</file>
                <mode>755</mode>
              </permission>
            </permissions>
          </extraDirectories>
        </configuration>
        <executions>
          <execution>
            <id>amd64</id>
            <phase>package</phase>
            <goals>
              <goal>buildTar</goal>
            </goals>
            <configuration>
              <from>
                <platforms>
                  <platform>
                    <architecture>amd64</architecture>
                    <os>linux</os>
                  </platform>
                </platforms>
              </from>
              <to>
                <image>etcd-bootstrap:${project.version}-amd64</image>
              </to>
              <extraDirectories>
                <paths>
                  <path>
                    <from>${project.build.directory}/parts/amd64</from>
                  </path>
                  <path>
                    <from>${built}</from>
                    <into>/usr/local/lib/etcd-bootstrap</into>
                    <includes>
                      <include>etcd-bootstrap.jar</include>
                    </includes>
                  </path>
                </paths>
              </extraDirectories>
              <outputPaths>
                <tar>${project.build.directory}/images/etcd-bootstrap-${project.version}-linux-amd64.tar</tar>
              </outputPaths>
            </configuration>
          </execution>
          <execution>
            <id>arm64</id>
            <phase>package</phase>
            <goals>
              <goal>buildTar</goal>
            </goals>
            <configuration>
              <from>
                <platforms>
                  <platform>
                    <architecture>arm64</architecture>
                    <os>linux</os>
                  </platform>
                </platforms>
              </from>
              <to>
                <image>etcd-bootstrap:${project.version}-arm64</image>
              </to>
              <extraDirectories>
                <paths>
                  <path>
                    <from>${project.build.directory}/parts/arm64</from>
                  </path>
                  <path>
                    <from>${built}</from>
                    <into>/usr/local/lib/etcd-bootstrap</into>
                    <includes>
                      <include>etcd-bootstrap.jar</include>
                    </includes>
                  </path>
                </paths>
              </extraDirectories>
              <outputPaths>
                <tar>${project.build.directory}/images/etcd-bootstrap-${project.version}-linux-arm64.tar</tar>
              </outputPaths>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Makes Maven build bootstrap before this module, also with -am. A dependency of the module itself would have to
           be resolved even if bootstrap is already built, and would get into the images. -->
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <configuration>
          <skip>true</skip>
        </configuration>
        <dependencies>
          <dependency>
            <groupId>${project.groupId}</groupId>
            <artifactId>etcd-bootstrap</artifactId>
            <version>${project.version}</version>
          </dependency>
        </dependencies>
      </plugin>
    </plugins>
  </build>
</project>
